import base64
import hmac
import json
from typing import Any

Json = dict[str, Any]


def to_json(value: object) -> bytes:
    """Equal values give the same bytes, whatever the order of their fields."""
    text = json.dumps(value, ensure_ascii=False, allow_nan=False, separators=(",", ":"),
                      sort_keys=True)
    return text.encode(errors="replace")


def object_in(data: bytes) -> Json | None:
    """A user can send any bytes, so this never raises."""
    try:
        value = json.loads(data.decode(errors="replace"))
    except (ValueError, RecursionError):
        return None
    return value if isinstance(value, dict) else None


def secret_in(name: str, text: object) -> str:
    """Takes a secret or the content of a secret file, in which the first line counts."""
    if text is not None and not isinstance(text, str):
        raise TypeError(f"{name} must be a string")
    lines = (text or "").removeprefix("\ufeff").strip().split("\n")
    return lines[0].removeprefix("literal:").strip()


def sign_jwt(secret: str, claims: Json) -> str:
    def encode(data: bytes) -> bytes:
        return base64.urlsafe_b64encode(data).rstrip(b"=")

    text = b".".join(encode(to_json(x)) for x in ({"alg": "HS256", "typ": "JWT"}, claims))
    return (text + b"." + encode(hmac.digest(secret.encode(), text, "sha256"))).decode()
