"""Signs login tokens for jindou. See docs/back-end/jwt-login.md."""
import base64, hmac, json, os, pathlib, sys, time, wsgiref.simple_server as server  # noqa: E401


def sign(uid):
    def encode(data): return base64.urlsafe_b64encode(data).rstrip(b"=")  # noqa: E704
    file = pathlib.Path(os.environ["JWT_SECRET_FILE"]).read_bytes().removeprefix(b"\xef\xbb\xbf")
    secret, now = file.strip().split(b"\n")[0].removeprefix(b"literal:"), int(time.time())
    parts = [{"alg": "HS256", "typ": "JWT"}, {"sub": uid, "iat": now, "exp": now + 3600}]
    text = b".".join(encode(json.dumps(x).encode()) for x in parts)
    return (text + b"." + encode(hmac.digest(secret.strip(), text, "sha256"))).decode()


def user_of_session(request):
    """Replace this: return the uid of the verified session, never one that the caller names."""


def app(request, respond):
    uid = request["PATH_INFO"] == "/token" and user_of_session(request)
    respond("200 OK" if uid else "401 Unauthorized",
            [("Content-Type", "application/json"), ("Cache-Control", "no-store")])
    body = {"uid": uid, "token": sign(uid)} if uid else {"error": "not logged in"}
    return [json.dumps(body).encode()]


if __name__ == "__main__" and sys.argv[1:]:
    print(sign(sys.argv[1]))
elif __name__ == "__main__":
    server.make_server("127.0.0.1", int(os.getenv("PORT", 3000)), app).serve_forever()
