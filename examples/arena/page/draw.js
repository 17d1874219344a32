// Draws the world. Frames arrive 20 times per second, so each pawn glides towards its latest position.
export const colors = ["#38bdf8", "#fb7185", "#4ade80", "#c084fc", "#fb923c", "#2dd4bf", "#f0abfc", "#a3e635"];
const pawnRadius = 30; // as in world.go
const coinRadius = 16;
const popMs = 700;
const trailLength = 14;

const canvas = document.getElementById("field");
const pen = canvas.getContext("2d");
let scene = { key: "", world: {}, sprites: [], pops: [] };
let drawnAt = 0;

// showFrame makes a world the one to draw.
export function showFrame(key, world, me) {
  if (key !== scene.key) {
    const sprites = (world.pawns ?? []).map(({ position }) => ({ ...position, angle: 0, trail: [] }));
    scene = { key, world, sprites, pops: [] };
  }
  const at = performance.now();
  scene.pops = scene.pops.filter((pop) => at - pop.at < popMs);
  world.pawns?.forEach(({ score = 0, position }, seat) => {
    const gain = score - (scene.world.pawns[seat].score ?? 0);
    if (gain > 0) scene.pops.push({ ...position, gain, at });
  });
  Object.assign(scene, { world, me });
}

function draw(now) {
  const { coins = [], pawns = [], countdown } = scene.world;
  const glide = 1 - Math.exp((drawnAt - now) / 45);
  drawnAt = now;

  drawFloor();
  for (const coin of coins) drawCoin(coin, now);
  for (const { x, y, gain, at } of scene.pops) {
    const age = Math.max(0, now - at) / popMs;
    pen.globalAlpha = Math.max(0, 1 - age);
    write(`+${gain}`, x, y + 10 - 60 * age, gain > 1 ? 44 : 30, gain > 1 ? "#67e8f9" : "#fde68a");
  }
  pen.globalAlpha = 1;
  pawns.forEach((pawn, seat) => {
    follow(scene.sprites[seat], pawn, glide);
    drawPawn(scene.sprites[seat], pawn, colors[seat]);
  });
  if (countdown) write(countdown > 14 ? "Get ready" : "Go!", canvas.width / 2, canvas.height / 2 + 30, 90, "#fff");
  requestAnimationFrame(draw);
}

function follow(sprite, { position, velocity: { x = 0, y = 0 } = {} }, glide) {
  sprite.x += (position.x - sprite.x) * glide;
  sprite.y += (position.y - sprite.y) * glide;
  if (x || y) sprite.angle = Math.atan2(y, x);
  sprite.trail = [...sprite.trail.slice(1 - trailLength), { x: sprite.x, y: sprite.y }];
}

function drawFloor() {
  pen.clearRect(0, 0, canvas.width, canvas.height);
  pen.fillStyle = "#182245";
  for (let x = 100; x < canvas.width; x += 100) pen.fillRect(x - 1, 0, 2, canvas.height);
  for (let y = 100; y < canvas.height; y += 100) pen.fillRect(0, y - 1, canvas.width, 2);
}

function drawCoin({ position: { x, y }, value }, now) {
  const pulse = Math.sin(now / 200 + x);
  if (value === 1) {
    disc(x, y, coinRadius + 8 + 2 * pulse, "#fbbf2420");
    disc(x, y, coinRadius, "#fbbf24");
    disc(x, y, coinRadius - 5, "#d97706");
    disc(x, y, coinRadius - 8, "#fcd34d");
    return;
  }
  disc(x, y, 2 * coinRadius + 4 * pulse, "#67e8f924");
  polygon("#22d3ee", [x - 22, y - 6], [x + 22, y - 6], [x, y + 22]);
  polygon("#cffafe", [x - 22, y - 6], [x - 12, y - 18], [x + 12, y - 18], [x + 22, y - 6]);
}

function drawPawn({ x, y, angle, trail }, { name, present }, color) {
  trail.forEach((at, i) => disc(at.x, at.y, pawnRadius * (i + 1) / trail.length, `${color}14`));
  if (name === scene.me) {
    disc(x, y, pawnRadius + 16, "#ffffff22");
    disc(x, y, pawnRadius + 5, "#fff");
  }
  disc(x, y, pawnRadius, color);
  for (const side of [-11, 11]) {
    const eyeX = x + side + 7 * Math.cos(angle);
    const eyeY = y - 3 + 7 * Math.sin(angle);
    disc(eyeX, eyeY, 9, "#fff");
    disc(eyeX + 4 * Math.cos(angle), eyeY + 4 * Math.sin(angle), 4.5, "#0a0f1f");
  }
  const labelY = y < 90 ? y + pawnRadius + 34 : y - pawnRadius - 18;
  write(name, x, labelY, present ? 28 : 23, present ? "#fff" : "#94a3b8");
}

function disc(x, y, radius, color) {
  pen.fillStyle = color;
  pen.beginPath();
  pen.arc(x, y, radius, 0, 2 * Math.PI);
  pen.fill();
}

function polygon(color, ...corners) {
  pen.fillStyle = color;
  pen.beginPath();
  for (const corner of corners) pen.lineTo(...corner);
  pen.fill();
}

function write(text, x, y, size, color) {
  pen.fillStyle = color;
  pen.font = `700 ${size}px system-ui, sans-serif`;
  pen.textAlign = "center";
  pen.strokeStyle = "#0f1630";
  pen.lineWidth = 6;
  pen.lineJoin = "round";
  pen.strokeText(text, x, y);
  pen.fillText(text, x, y);
}

requestAnimationFrame(draw);
