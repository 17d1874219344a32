"""Calls a desk through a gateway, and prints what it gets: client.py ADDRESS SCENARIO KEY.

Client.java prints the same lines. The Go tests check them.
"""

import json
import sys
from urllib.parse import quote

import grpc
from grpc_status import rpc_status

from cajun.v1.options_pb2 import CallStatus, Outcome
from desk.v1.desk_pb2 import AddRequest, LookRequest, TryRequest
from desk.v1.desk_pb2_grpc import DeskStub

address, scenario, key = sys.argv[1:]
desk = DeskStub(grpc.insecure_channel(address))
actor = [("cajun-key", quote(key, safe=""))]


def report(error):
    """Prints the code of an error, and its outcome from the header and from the detail."""
    header = dict(error.trailing_metadata() or ()).get("cajun-outcome", "none")
    detail, status = CallStatus(), rpc_status.from_call(error)
    for packed in status.details if status else ():
        packed.Unpack(detail)
    print(f"{error.code().name} header={header} detail={Outcome.Name(detail.outcome)}")


def repeat():
    while True:
        try:
            reply, call = desk.Add.with_call(
                AddRequest(amount=5), metadata=actor + [("idempotency-key", "order-1")], wait_for_ready=True
            )
            break
        except grpc.RpcError as error:
            if error.code() != grpc.StatusCode.UNAVAILABLE:
                raise
            report(error)
    print(f"sum={reply.sum} replayed={dict(call.initial_metadata()).get('idempotency-replayed', 'false')}")


def look():
    reply = desk.Look(LookRequest(), metadata=actor)
    print(f"sum={reply.sum} desk={reply.desk}")


def errors():
    for metadata in actor, [], [("cajun-key", "%")]:
        try:
            desk.Add(AddRequest(amount=-1), metadata=metadata)
        except grpc.RpcError as error:
            report(error)
            print(error.details())


def deadline():
    print(f"left={desk.Try(TryRequest(), metadata=actor, timeout=20).left}")
    try:
        desk.Try(TryRequest(script="wait"), metadata=actor, timeout=2)
    except grpc.RpcError as error:
        print(error.code().name)
    desk.Try(TryRequest(), metadata=actor, timeout=20)
    print("the actor is free")


def stream():
    events = desk.Watch(LookRequest(), metadata=actor)
    for event in events:
        print(f"sum={event.sum}")
        if event.sum == 3:
            break
        desk.Add(AddRequest(amount=1), metadata=actor)
    events.cancel()
    desk.Try(TryRequest(script="left"), metadata=actor)
    print("the actor has no reader")


def follow():
    try:
        for event in desk.Watch(LookRequest(), metadata=actor):
            print(f"sum={event.sum}")
    except grpc.RpcError as error:
        report(error)


def policy():
    retry = {
        "maxAttempts": 2,
        "initialBackoff": "0.01s",
        "maxBackoff": "0.01s",
        "backoffMultiplier": 1,
        "retryableStatusCodes": ["OUT_OF_RANGE"],
    }
    config = json.dumps({"methodConfig": [{"name": [{}], "retryPolicy": retry}]})
    retrying = DeskStub(grpc.insecure_channel(address, options=[("grpc.service_config", config)]))
    try:
        retrying.Try(TryRequest(script="refuse"), metadata=actor)
    except grpc.RpcError as error:
        print(error.details())


{f.__name__: f for f in (repeat, look, errors, deadline, stream, follow, policy)}[scenario]()
