import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.TimeUnit.SECONDS;

import cajun.v1.Options.CallStatus;
import com.google.protobuf.Any;
import com.google.protobuf.InvalidProtocolBufferException;
import desk.v1.DeskGrpc;
import desk.v1.DeskGrpc.DeskBlockingStub;
import desk.v1.DeskOuterClass.AddRequest;
import desk.v1.DeskOuterClass.LookRequest;
import desk.v1.DeskOuterClass.TryRequest;
import io.grpc.ClientInterceptor;
import io.grpc.Context;
import io.grpc.ManagedChannelBuilder;
import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.grpc.protobuf.StatusProto;
import io.grpc.stub.MetadataUtils;
import java.net.URLEncoder;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Calls a desk through a gateway, and prints what it gets: Client ADDRESS SCENARIO KEY.
 *
 * <p>client.py prints the same lines. The Go tests check them.
 */
public final class Client {
  private static final LookRequest LOOK = LookRequest.getDefaultInstance();

  /** The headers of the latest response. */
  private final AtomicReference<Metadata> headers = new AtomicReference<>();

  private final String address;
  private final ClientInterceptor actor;
  private final DeskBlockingStub withoutKey;
  private final DeskBlockingStub desk;

  private Client(String address, String key) {
    this.address = address;
    actor = header("cajun-key", URLEncoder.encode(key, UTF_8).replace("+", "%20"));
    var capture = MetadataUtils.newCaptureMetadataInterceptor(headers, new AtomicReference<>());
    var channel = ManagedChannelBuilder.forTarget(address).usePlaintext().intercept(capture).build();
    withoutKey = DeskGrpc.newBlockingStub(channel);
    desk = withoutKey.withInterceptors(actor);
  }

  public static void main(String[] args) throws Exception {
    var client = new Client(args[0], args[2]);
    switch (args[1]) {
      case "repeat" -> client.repeat();
      case "look" -> client.look();
      case "errors" -> client.errors();
      case "deadline" -> client.deadline();
      case "stream" -> client.stream();
      case "follow" -> client.follow();
      case "policy" -> client.policy();
      default -> throw new IllegalArgumentException(args[1]);
    }
  }

  private static Metadata.Key<String> name(String name) {
    return Metadata.Key.of(name, Metadata.ASCII_STRING_MARSHALLER);
  }

  private static ClientInterceptor header(String name, String value) {
    var metadata = new Metadata();
    metadata.put(name(name), value);
    return MetadataUtils.newAttachHeadersInterceptor(metadata);
  }

  private static String value(Metadata metadata, String name, String otherwise) {
    return metadata != null && metadata.containsKey(name(name)) ? metadata.get(name(name)) : otherwise;
  }

  private static AddRequest amount(long amount) {
    return AddRequest.newBuilder().setAmount(amount).build();
  }

  private static TryRequest script(String script) {
    return TryRequest.newBuilder().setScript(script).build();
  }

  /** Prints the code of an error, and its outcome from the header and from the detail. */
  private void report(StatusRuntimeException error) throws InvalidProtocolBufferException {
    var detail = CallStatus.getDefaultInstance();
    for (Any packed : StatusProto.fromThrowable(error).getDetailsList()) {
      if (packed.is(CallStatus.class)) {
        detail = packed.unpack(CallStatus.class);
      }
    }
    var header = value(error.getTrailers(), "cajun-outcome", "none");
    System.out.println(error.getStatus().getCode() + " header=" + header + " detail=" + detail.getOutcome());
  }

  private void repeat() throws InvalidProtocolBufferException {
    var once = desk.withInterceptors(header("idempotency-key", "order-1")).withWaitForReady();
    while (true) {
      try {
        var reply = once.add(amount(5));
        System.out.println("sum=" + reply.getSum() + " replayed=" + value(headers.get(), "idempotency-replayed", "false"));
        return;
      } catch (StatusRuntimeException error) {
        if (error.getStatus().getCode() != Status.Code.UNAVAILABLE) {
          throw error;
        }
        report(error);
      }
    }
  }

  private void look() {
    var reply = desk.look(LOOK);
    System.out.println("sum=" + reply.getSum() + " desk=" + reply.getDesk());
  }

  private void errors() throws InvalidProtocolBufferException {
    for (var stub : List.of(desk, withoutKey, withoutKey.withInterceptors(header("cajun-key", "%")))) {
      try {
        stub.add(amount(-1));
      } catch (StatusRuntimeException error) {
        report(error);
        System.out.println(error.getStatus().getDescription());
      }
    }
  }

  private void deadline() {
    System.out.println("left=" + desk.withDeadlineAfter(20, SECONDS).try_(script("")).getLeft());
    try {
      desk.withDeadlineAfter(2, SECONDS).try_(script("wait"));
    } catch (StatusRuntimeException error) {
      System.out.println(error.getStatus().getCode());
    }
    desk.withDeadlineAfter(20, SECONDS).try_(script(""));
    System.out.println("the actor is free");
  }

  private void stream() throws Exception {
    try (var reading = Context.current().withCancellation()) { // closing it cancels the stream
      var events = reading.call(() -> desk.watch(LOOK));
      while (true) {
        long sum = events.next().getSum();
        System.out.println("sum=" + sum);
        if (sum == 3) {
          break;
        }
        desk.add(amount(1));
      }
    }
    desk.try_(script("left"));
    System.out.println("the actor has no reader");
  }

  private void follow() throws InvalidProtocolBufferException {
    try {
      desk.watch(LOOK).forEachRemaining(event -> System.out.println("sum=" + event.getSum()));
    } catch (StatusRuntimeException error) {
      report(error);
    }
  }

  private void policy() {
    var retry = Map.of("maxAttempts", 2.0, "initialBackoff", "0.01s", "maxBackoff", "0.01s", "backoffMultiplier", 1.0,
        "retryableStatusCodes", List.of("OUT_OF_RANGE"));
    var config = Map.of("methodConfig", List.of(Map.of("name", List.of(Map.of()), "retryPolicy", retry)));
    var channel = ManagedChannelBuilder.forTarget(address).usePlaintext().defaultServiceConfig(config).build();
    try {
      DeskGrpc.newBlockingStub(channel).withInterceptors(actor).try_(script("refuse"));
    } catch (StatusRuntimeException error) {
      System.out.println(error.getStatus().getDescription());
    }
  }
}
