"""Signs login tokens for jindou, and deletes accounts. See docs/back-end/jwt-login.md."""
import json
import os
import pathlib
import sys
import wsgiref.simple_server as server

from jindou import Jindou, JindouError

# Replace this too: mark the account in your database, because a restart empties this set.
deleted = set()

jwt_secret, token = (x and pathlib.Path(x).read_text("utf-8")
                     for x in map(os.getenv, ["JWT_SECRET_FILE", "MANAGER_TOKEN_FILE"]))
chat = Jindou(os.getenv("JINDOU_API", "http://127.0.0.1:5001"), token=token, jwt_secret=jwt_secret)


def user_of_session(request):
    """Replace this: return the uid of the verified session, never one that the caller names."""


def delete_account(uid):
    deleted.add(uid)
    try:
        chat.users.erase(uid, keep_reports=True)
    except JindouError as error:
        print(error, file=sys.stderr)
        return "502 Bad Gateway", {"error": "the data is not erased yet, try again"}
    return "200 OK", {"uid": uid}


def answer(request):
    deletes = request["REQUEST_METHOD"] == "DELETE" and request["PATH_INFO"] == "/account"
    uid = (deletes or request["PATH_INFO"] == "/token") and user_of_session(request)
    if not uid or (uid in deleted and not deletes):
        return "401 Unauthorized", {"error": "not logged in"}
    return delete_account(uid) if deletes else ("200 OK", {"uid": uid, "token": chat.token(uid)})


def app(request, respond):
    status, body = answer(request)
    respond(status, [("Content-Type", "application/json"), ("Cache-Control", "no-store")])
    return [json.dumps(body).encode()]


if __name__ == "__main__" and sys.argv[1:]:
    print(chat.token(sys.argv[1]))
elif __name__ == "__main__":
    server.make_server("127.0.0.1", int(os.getenv("PORT", 3000)), app).serve_forever()
