import base64
import hmac
import json
import math
import re
from typing import Any

type Json = dict[str, Any]

# Python parses, prints and compares by recursion, which ends at about 1,000 calls.
DEPTH_MAX = 100

STRING_OR_BRACKET = re.compile(r'"[^"\\]*(?:\\.[^"\\]*)*"?|[\[\]{}]', re.DOTALL)


def to_json(value: object) -> bytes:
    """Equal values give the same bytes, whatever the order of their fields."""
    text = json.dumps(value, ensure_ascii=False, allow_nan=False, separators=(",", ":"),
                      sort_keys=True)
    return text.encode(errors="replace")


def _integer_of(text: str) -> int | str:
    try:
        return int(text)
    except ValueError:  # Python limits the number of digits.
        return text


def _float_of(text: str) -> float | str:
    return value if math.isfinite(value := float(text)) else text


def _without_deep_values(text: str) -> str:
    """Replaces each list and object below `DEPTH_MAX` with null."""
    if text.count("[") + text.count("{") <= DEPTH_MAX:
        return text
    parts, depth, start = [], 0, 0
    for token in STRING_OR_BRACKET.finditer(text):
        if token[0] in ("[", "{"):
            depth += 1
            if depth == DEPTH_MAX + 1:
                parts.append(text[start:token.start()] + "null")
                start = len(text)
        elif token[0] in ("]", "}"):
            depth -= 1
            if depth == DEPTH_MAX:
                start = token.end()
    return "".join(parts) + text[start:]


def parse_json(data: bytes) -> Any:
    """A number that Python cannot hold becomes a string, and a too deep value becomes None."""
    return json.loads(_without_deep_values(data.decode(errors="replace")),
                      parse_int=_integer_of, parse_float=_float_of)


def object_in(data: bytes) -> Json | None:
    """A user can send any bytes, so this never raises."""
    try:
        value = parse_json(data)
    except ValueError:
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
