"""Reads the REST endpoints and WebSocket API methods of Binance's three Python SDKs from the installed packages."""

import dataclasses
import enum
import importlib
import inspect
import re
import typing

from binance_common.utils import snake_to_camel
from pydantic import BaseModel

PACKAGES = {"spot": "binance_sdk_spot", "futures": "binance_sdk_derivatives_trading_usds_futures", "wallet": "binance_sdk_wallet"}


@dataclasses.dataclass(frozen=True)
class Operation:
    market: str  # a key of PACKAGES
    verb: str  # the HTTP method; "" for the WebSocket API
    target: str  # the path, or the WebSocket API's method
    parameters: dict  # the documented values of each name; empty if it is not an enum
    is_signed: bool
    weight: int | None  # None: it depends on the parameters
    model: type | None  # of the response
    in_batch: bool = False  # the parameters are those of one order in batchOrders

    @property
    def name(self):
        """As in docs/trade/binance-differences.md: "GET /fapi/v1/order", or "futures order.status"."""
        return f"{self.verb or self.market} {self.target}"


def classes_in(annotation, base):
    """Returns the subclasses of `base` in a type such as Optional[List[X]]."""
    if inspect.isclass(annotation) and issubclass(annotation, base):
        return [annotation]
    return [found for inner in typing.get_args(annotation) for found in classes_in(inner, base)]


def operations_of(market, function):
    # The second line of each docstring is "GET /fapi/v1/order" or "/order.status".
    verb, _, target = function.__doc__.strip().splitlines()[1].strip().rpartition(" ")
    types = typing.get_type_hints(function)
    models = classes_in(types.pop("return", None), BaseModel)
    types.pop("id", None)  # the WebSocket API's request id
    source = inspect.getsource(function)
    weight = re.search(r"Weight\(IP\): (\d+)", function.__doc__)
    operation = Operation(market, verb, target if verb else target.removeprefix("/"),
                          {snake_to_camel(name): [one.value for kind in classes_in(hint, enum.Enum) for one in kind] for name, hint in types.items()},
                          "is_signed=True" in source or "send_signed_message" in source, weight and int(weight[1]), models[0] if models else None)
    yield operation
    for order in classes_in(types.get("batch_orders"), BaseModel):
        names = set(order.model_fields) - {"additional_properties"}
        yield dataclasses.replace(operation, parameters={snake_to_camel(name): [] for name in sorted(names)}, in_batch=True)


def all_operations():
    for market, package in PACKAGES.items():
        for transport in ("rest_api",) if market == "wallet" else ("rest_api", "websocket_api"):
            for _, group in inspect.getmembers(importlib.import_module(f"{package}.{transport}.api"), inspect.isclass):
                for name, function in inspect.getmembers(group, inspect.isfunction):
                    if not name.startswith("_"):
                        yield from operations_of(market, function)
