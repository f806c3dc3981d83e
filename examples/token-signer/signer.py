"""Signs login tokens for jindou, and deletes accounts. See docs/back-end/jwt-login.md."""
import base64, hmac, json, os, pathlib, sys, time, urllib.request  # noqa: E401
import wsgiref.simple_server as server

# Replace this too: mark the account in your database, because a restart empties this set.
deleted = set()


def secret_in(variable):
    file = pathlib.Path(os.environ[variable]).read_bytes().removeprefix(b"\xef\xbb\xbf")
    return file.strip().split(b"\n")[0].removeprefix(b"literal:").strip()


def sign(uid):
    def encode(data): return base64.urlsafe_b64encode(data).rstrip(b"=")  # noqa: E704
    secret, now = secret_in("JWT_SECRET_FILE"), int(time.time())
    parts = [{"alg": "HS256", "typ": "JWT"}, {"sub": uid, "iat": now, "exp": now + 3600}]
    text = b".".join(encode(json.dumps(x).encode()) for x in parts)
    return (text + b"." + encode(hmac.digest(secret, text, "sha256"))).decode()


def user_of_session(request):
    """Replace this: return the uid of the verified session, never one that the caller names."""


def delete_account(uid):
    deleted.add(uid)
    time.sleep(1)  # The erasure revokes only the tokens of earlier seconds.
    url = os.getenv("JINDOU_API", "http://127.0.0.1:5001") + "/user/erase"
    body = json.dumps({"uid": uid, "keep_ban": 1, "keep_reports": 1}).encode()
    try:
        call = urllib.request.Request(url, body, {"token": secret_in("MANAGER_TOKEN_FILE")})
        urllib.request.urlopen(call, timeout=30).close()
    except (OSError, KeyError) as error:
        print(repr(error), file=sys.stderr)
        return "502 Bad Gateway", {"error": "the data is not erased yet, try again"}
    return "200 OK", {"uid": uid}


def answer(request):
    deletes = request["REQUEST_METHOD"] == "DELETE" and request["PATH_INFO"] == "/account"
    uid = (deletes or request["PATH_INFO"] == "/token") and user_of_session(request)
    if not uid or (uid in deleted and not deletes):
        return "401 Unauthorized", {"error": "not logged in"}
    return delete_account(uid) if deletes else ("200 OK", {"uid": uid, "token": sign(uid)})


def app(request, respond):
    status, body = answer(request)
    respond(status, [("Content-Type", "application/json"), ("Cache-Control", "no-store")])
    return [json.dumps(body).encode()]


if __name__ == "__main__" and sys.argv[1:]:
    print(sign(sys.argv[1]))
elif __name__ == "__main__":
    server.make_server("127.0.0.1", int(os.getenv("PORT", 3000)), app).serve_forever()
