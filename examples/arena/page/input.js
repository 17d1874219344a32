// Turns the keyboard and the pointer into a direction.
const keys = {
  ArrowLeft: [-1, 0], ArrowRight: [1, 0], ArrowUp: [0, -1], ArrowDown: [0, 1],
  KeyA: [-1, 0], KeyD: [1, 0], KeyW: [0, -1], KeyS: [0, 1],
};

// onSteer calls send when the direction changes. It also repeats the direction, because a crash can lose an input.
export function onSteer(canvas, ownPawn, send) {
  const held = new Set();
  let pointer = null;
  let sent = { x: 0, y: 0, at: 0 };

  function direction() {
    const position = ownPawn()?.position;
    if (pointer && position) return { x: Math.round(pointer.x - position.x), y: Math.round(pointer.y - position.y) };
    return [...held].reduce(({ x, y }, code) => ({ x: x + keys[code][0], y: y + keys[code][1] }), { x: 0, y: 0 });
  }

  function steer() {
    const { x, y } = direction();
    const at = performance.now();
    if (x === sent.x && y === sent.y && at - sent.at < 250) return;
    sent = { x, y, at };
    send({ x, y });
  }

  function point(event) {
    const scale = canvas.width / canvas.clientWidth;
    pointer = event.buttons ? { x: event.offsetX * scale, y: event.offsetY * scale } : null;
  }

  addEventListener("keydown", (event) => {
    const isShortcut = event.ctrlKey || event.metaKey || event.altKey;
    if (!(event.code in keys) || isShortcut || event.target instanceof HTMLInputElement) return;
    event.preventDefault();
    held.add(event.code);
    steer();
  });
  addEventListener("keyup", (event) => {
    held.delete(event.code);
    steer();
  });
  addEventListener("blur", () => held.clear());
  canvas.addEventListener("pointerdown", (event) => canvas.setPointerCapture(event.pointerId));
  for (const type of ["pointerdown", "pointermove", "pointerup", "pointercancel"]) canvas.addEventListener(type, point);
  setInterval(steer, 50);
}
