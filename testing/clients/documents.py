"""Reads the API specifications in docs/ and the endpoint table in src/gateway/api/endpoint.cc, and
validates responses against strict schemas, which allow only the keys that they list."""

import copy
import dataclasses
import json
import pathlib
import re

import yaml
from jsonschema import Draft7Validator, Draft202012Validator
from referencing import Registry, Resource
from referencing.jsonschema import DRAFT202012

ROOT = pathlib.Path(__file__).resolve().parents[2]


def load(name):
    return yaml.load((ROOT / "docs/reference" / name).read_text(), getattr(yaml, "CSafeLoader", yaml.SafeLoader))


OPENAPI = load("openapi.yaml")
ASYNCAPI = load("asyncapi.yaml")
ASYNCAPI_FUTURES = load("asyncapi-futures.yaml")
OPENAPI_FUTURES = load("openapi-futures.yaml")
OPENAPI_ADMIN = load("openapi-admin.yaml")
OPENAPI_AUTH = load("openapi-auth.yaml")
OPENAPI_COORDINATOR = load("openapi-coordinator.yaml")
DOCUMENTS = {"openapi.yaml": OPENAPI, "openapi-futures.yaml": OPENAPI_FUTURES, "asyncapi.yaml": ASYNCAPI, "openapi-admin.yaml": OPENAPI_ADMIN,
             "openapi-auth.yaml": OPENAPI_AUTH, "openapi-coordinator.yaml": OPENAPI_COORDINATOR, "asyncapi-futures.yaml": ASYNCAPI_FUTURES}
REGISTRY = Registry().with_resources((name, Resource(contents=contents, specification=DRAFT202012)) for name, contents in DOCUMENTS.items())


def asyncapi_errors(document):
    """Returns the errors from validating a document against AsyncAPI's own schema."""
    schema = ROOT / "build/clients/node/node_modules/@asyncapi/specs/schemas/3.0.0-without-$id.json"
    assert schema.exists(), "npm has not installed testing/clients/package.json under build/clients/node"
    return [f"{error.json_path}: {error.message}" for error in Draft7Validator(json.loads(schema.read_text())).iter_errors(document)]


def operations(document):
    """Yields each method, path and operation of an OpenAPI document."""
    for path, item in document["paths"].items():
        for method, operation in item.items():
            yield method, path, operation


def resolve(node, document):
    """Follows a local $ref, if there is one."""
    while "$ref" in node:
        target = document
        for part in node["$ref"].removeprefix("#/").split("/"):
            target = target[part]
        node = target
    return node


def validator(schema, document_name):
    """Returns a validator for a schema in the document, which may contain references."""
    return Draft202012Validator(absolute(schema, document_name), registry=REGISTRY)


def absolute(schema, document_name):
    if isinstance(schema, dict):
        target = schema.get("$ref")
        if target is not None:
            return {"$ref": document_name + target if target.startswith("#") else target.removeprefix("./")}
        return {key: absolute(value, document_name) for key, value in schema.items()}
    return [absolute(value, document_name) for value in schema] if isinstance(schema, list) else schema


def check(schema, document_name, response, what):
    """Validates the response against its schema. Also checks that the schema rejects an extra key."""
    checker = validator(schema, document_name)
    errors = [f"{error.json_path}: {error.message}" for error in checker.iter_errors(response)]
    assert not errors, f"{what}: {errors} in {str(response)[:2000]}"
    for variant in with_extra_key(response):
        assert not checker.is_valid(variant), f"{what}: the schema allows {str(variant)[:2000]}"


def with_extra_key(response):
    """Yields copies of the response with an extra key: in its first object, and in each kind of
    object nested in that one."""
    if isinstance(response, dict):
        yield response | {"surprise": 1}
        for key, value in response.items():
            for variant in with_extra_key(value):
                yield response | {key: variant}
    elif isinstance(response, list) and response:
        for variant in with_extra_key(response[0]):
            yield [variant, *copy.copy(response[1:])]


def open_objects(node, path=""):
    """Yields the paths of object schemas that allow unknown keys."""
    if isinstance(node, dict):
        if node.get("type") == "object" and node.get("additionalProperties") is not False:
            yield path
        for key, value in node.items():
            yield from open_objects(value, f"{path}/{key}")
    elif isinstance(node, list):
        for index, value in enumerate(node):
            yield from open_objects(value, f"{path}/{index}")


def is_futures_path(path):
    return path.startswith(("/fapi/", "/futures/", "/sapi/v1/futures/transfer"))


@dataclasses.dataclass(frozen=True)
class Endpoint:
    method: str  # the HTTP method; "" if only the WebSocket API has it
    path: str
    name: str  # the WebSocket API's name; "" if only REST has it
    signed: bool
    weight: int


def endpoint_table():
    source = (ROOT / "src/gateway/api/endpoint.cc").read_text()
    rows = re.findall(r'\{Id::k\w+,\s*k(\w+),\s*"([^"]*)",\s*"([^"]*)",\s*(?:Security::)?k(\w+),\s*(\d+)\}', source)
    assert len(rows) == source.count("{Id::k"), "some rows of endpoint.cc were not parsed"
    return [Endpoint("" if method == "NotRest" else method.lower(), path, name, security != "Public", int(weight)) for method, path, name, security, weight in rows]
