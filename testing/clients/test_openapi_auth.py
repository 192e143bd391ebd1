"""Compares docs/reference/openapi-auth.yaml with the running Auth service: every operation with every field,
and every response with its schema. Also verifies tokens with an independent library."""

import base64
import hashlib
import hmac
import re
import struct
import subprocess
import tempfile
import time

import pytest
import requests
from cryptography.hazmat.primitives.asymmetric.ed25519 import Ed25519PrivateKey, Ed25519PublicKey
from cryptography.hazmat.primitives.serialization import Encoding, PublicFormat
from documents import OPENAPI_AUTH, ROOT, check, open_objects, operations, resolve, validator
from exchange import LOCKSTEP
from openapi_spec_validator import validate
from opening_plan import code_hash

DOCUMENT = "openapi-auth.yaml"
PASSWORD = "correct horse battery"


def test_the_document_is_valid_and_strict():
    validate(OPENAPI_AUTH)
    assert list(open_objects(OPENAPI_AUTH)) == []


def test_the_document_matches_the_endpoint_table():
    source = (ROOT / "src/services/auth/http/auth_endpoint.cc").read_text()
    table = {(method.lower(), path) for method, path in re.findall(r'AuthEndpoint\{k(\w+), "([^"]+)"', source)}
    assert len(table) == source.count("AuthEndpoint{k")
    assert {(method, path) for method, path, _ in operations(OPENAPI_AUTH)} == table


@pytest.fixture(scope="module")
def service():
    with tempfile.TemporaryDirectory(prefix="lockstep-auth-") as data:
        subprocess.run([LOCKSTEP, "auth", "--data", data, "user", "create", "sam", "--roles", "SUPPORT"], input=PASSWORD + "\n", text=True, check=True)
        for name in ("olga", "oscar"):
            subprocess.run([LOCKSTEP, "auth", "--data", data, "user", "create", name, "--operator"], input=PASSWORD + "\n", text=True, check=True)
        process = subprocess.Popen([LOCKSTEP, "auth", "serve", "--data", data, "--listen", "127.0.0.1:0", "--separate-duties"], stdout=subprocess.PIPE, text=True)
        ready = dict(part.split("=", 1) for part in process.stdout.readline().split()[1:])
        yield ready["http"]
        process.terminate()
        assert process.wait(timeout=30) == 0


class Caller:
    """Calls operations by their id, checks the responses, and records which fields were used."""

    def __init__(self, address):
        self.address = address
        self.token = None
        self.by_id = {operation["operationId"]: (method, path, operation) for method, path, operation in operations(OPENAPI_AUTH)}
        self.tried = {}

    def __call__(self, operation_id, status=200, **fields):
        method, path, operation = self.by_id[operation_id]
        has_body = "requestBody" in operation
        if has_body and status == 200:
            check(operation["requestBody"]["content"]["application/json"]["schema"], DOCUMENT, fields, operation_id)
        headers = {} if operation.get("security") == [] else {"Authorization": f"Bearer {self.token}"}
        response = requests.request(method, f"http://{self.address}{path}", headers=headers, timeout=20,
                                  **({"json": fields} if has_body else {"params": fields}))
        assert response.status_code == status, f"{operation_id} {fields}: {response.text}"
        spec = resolve(operation["responses"][str(status)], OPENAPI_AUTH)
        check(spec["content"]["application/json"]["schema"], DOCUMENT, response.json(), operation_id)
        if status == 200:
            self.tried.setdefault(operation_id, set()).update(fields)
        return response.json()

    def documented(self, operation_id):
        _, _, operation = self.by_id[operation_id]
        if "requestBody" in operation:
            return set(operation["requestBody"]["content"]["application/json"]["schema"]["properties"])
        return {parameter["name"] for parameter in operation.get("parameters", [])}


def totp(secret, steps=0):
    """An independent implementation of RFC 6238."""
    mac = hmac.new(base64.b32decode(secret), struct.pack(">Q", int(time.time()) // 30 + steps), hashlib.sha1).digest()
    at = mac[-1] & 15
    return f"{(struct.unpack('>I', mac[at:at + 4])[0] & 0x7FFFFFFF) % 1_000_000:06}"


def public_pem():
    return Ed25519PrivateKey.generate().public_key().public_bytes(Encoding.PEM, PublicFormat.SubjectPublicKeyInfo).decode()


def log_in(call, **more):
    tokens = call("logIn", name="alice", password=PASSWORD, **more)
    call.token = tokens["accessToken"]
    return tokens


def walk_keys(call, codes):
    account = call("addAccount", label="bots")["accountId"]
    later = int(time.time() * 1000) + 3_600_000
    settings = {"label": "bot", "accountId": account, "permissions": ["READ", "TRADE"], "addresses": ["10.0.0.0/8", "::1"], "expiresAt": later}
    created = call("createKey", **settings, code=codes.pop())
    assert {name: created[name] for name in settings} == settings and created["secretKey"]
    own = call("createKey", publicKey=public_pem(), code=codes.pop())
    assert own["algorithm"] == "ED25519" and "secretKey" not in own
    changed = call("changeKey", apiKey=created["apiKey"], **(settings | {"label": "other"}), code=codes.pop())
    assert changed["label"] == "other"
    call("rotateKey", apiKey=created["apiKey"], overlapSeconds=60, code=codes.pop())
    call("rotateKey", apiKey=own["apiKey"], publicKey=public_pem(), code=codes.pop())
    assert len(call("showKeys")["keys"]) == 4
    call("revokeKey", apiKey=created["apiKey"])
    call("revokeKey", 404, apiKey=created["apiKey"])
    call("createKey", 401)  # the user has an authenticator, so a code is required
    call("createKey", 403, permissions=["ADMIN"])


def walk_import(call):
    code = "ABCD-EFGH-JKLM-NP23"
    users = {"name": "old", "users": f"erin:{code_hash('erin', code)}", "codeDays": 1, "newCodes": "false"}
    call("importUsers", 403, **users)
    call.token = call("logIn", name="olga", password=PASSWORD, permissions=["ADMIN"])["accessToken"]
    (erin,) = call("importUsers", **users)["users"]
    assert call("showUsersForImport", after="erim")["users"][0] == erin
    call("redeemCode", name="erin", oneTimeCode=code, newPassword=PASSWORD)
    call("redeemCode", 401, name="erin", oneTimeCode=code, newPassword=PASSWORD)
    call("resetCustomer", name="erin", what="PASSWORD")
    call("resetCustomer", accountId=erin["accountId"], what="PASSWORD")
    call("resetCustomer", 409, name="erin", what="AUTHENTICATOR")


def walk_two_operators(call, api_key):
    """Begins with the token of olga, who has reset erin."""
    erin, sam = (call("showCustomer", name=name) for name in ("erin", "sam"))
    assert erin["heldUntil"] > time.time() * 1000
    call("liftHold", 409, name="erin")
    call("grantToKey", 409, name="sam", key=api_key, permissions="FEED")
    call.token = call("logIn", name="oscar", password=PASSWORD, permissions=["ADMIN"])["accessToken"]
    assert call("liftImportHolds", name="old", after="erim")["lifted"] == 0, "erin has not used her last code"
    for customer in ({"name": "erin"}, {"accountId": erin["accounts"][0]["accountId"]}):
        call("liftHold", **customer)
    for customer in ({"name": "sam"}, {"accountId": sam["accounts"][0]["accountId"]}):
        assert call("grantToKey", **customer, key=api_key, permissions="FEED")["permissions"] == "READ,FEED,SUPPORT"


def test_every_operation_matches_its_schema(service):
    call = Caller(service)
    created = call("register", name="Alice", password=PASSWORD)
    assert created["name"] == "alice"
    call("register", 409, name="alice", password=PASSWORD)
    call("register", 400, name="bob", password="short")
    call("logIn", 401, name="alice", password="wrong password")
    call("logIn", name="alice", password=PASSWORD, accountId=created["accounts"][0]["accountId"], permissions=["READ"])
    log_in(call)
    assert call("showUser")["hasAuthenticator"] is False
    secret = call("offerAuthenticator", password=PASSWORD)["secret"]
    codes = call("confirmAuthenticator", code=totp(secret))["recoveryCodes"]
    call("logIn", 401, name="alice", password=PASSWORD)
    tokens = log_in(call, code=totp(secret, 1))
    call.token = call("refresh", refreshToken=tokens["refreshToken"])["accessToken"]
    walk_keys(call, codes)
    call("showCustomer", 403, name="alice")
    own_token, call.token = call.token, call("logIn", name="sam", password=PASSWORD, permissions=["SUPPORT"])["accessToken"]
    assert call("showCustomer", name="alice") == call("showCustomer", accountId=created["accounts"][0]["accountId"])
    call("showCustomer", 404, accountId=1)
    call.token = call("logIn", name="sam", password=PASSWORD)["accessToken"]
    call("createKey", 403, permissions=["SUPPORT"])
    strong = call("createKey", permissions=["SUPPORT"], password=PASSWORD)["apiKey"]
    call("changeKey", apiKey=strong, permissions=["READ", "SUPPORT"], password=PASSWORD)
    call("rotateKey", apiKey=strong, password=PASSWORD)
    walk_import(call)
    walk_two_operators(call, strong)
    call.token = own_token
    call("changePassword", password=PASSWORD, newPassword=PASSWORD + "!", code=codes.pop())
    sessions = call("showSessions")["sessions"]
    assert len(sessions) == 1 and sessions[0]["isThisOne"]
    call("removeAuthenticator", password=PASSWORD + "!", code=codes.pop())
    call("showTokenKeys")
    call("endSession", 404, id="0" * 16)
    call("endSession", id=sessions[0]["id"])
    for operation_id, (_, _, operation) in call.by_id.items():
        assert call.tried[operation_id] >= call.documented(operation_id), f"{operation_id}: a field was never sent"
        if operation.get("security") != []:
            call(operation_id, 401)


def test_tokens_verify_against_the_published_key_set(service):
    call = Caller(service)
    call("register", name="carol", password=PASSWORD)
    token = call("logIn", name="carol", password=PASSWORD)["accessToken"]
    text, _, signature = token.rpartition(".")

    def decode(part):
        return base64.urlsafe_b64decode(part + "=" * (-len(part) % 4))

    (key,) = call("showTokenKeys")["keys"]
    Ed25519PublicKey.from_public_bytes(decode(key["x"])).verify(decode(signature), text.encode())


@pytest.mark.parametrize("body, why", [
    ("[]", "The body is not a JSON object."),
    ("{", "The body is not a JSON object."),
    ('{"name":"dave"}', "'password' is missing."),
    ('{"name":7,"password":"x"}', "'name' must be a string."),
    ('{"name":"dave","password":"x","pasword":"y"}', "Unknown field 'pasword'."),
])
def test_an_invalid_body_is_rejected_with_the_reason(service, body, why):
    response = requests.post(f"http://{service}/auth/v1/login", data=body, timeout=20)
    assert (response.status_code, response.json()) == (400, {"code": -9101, "msg": why})


def test_the_validator_is_used(service):
    assert not validator({"$ref": "#/components/schemas/Key"}, DOCUMENT).is_valid({})
