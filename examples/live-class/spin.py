"""A live class that anybody can watch. Those who log in can also write. See README.md."""
import os
import secrets
from pathlib import Path

from flask import Flask, abort, redirect, render_template, session
from flask.typing import ResponseReturnValue as Response

from jindou import Jindou

DATA = Path(os.getenv("JINDOU_DATA", Path(__file__).parent / "../../data"))
CLIENT_API = os.getenv("JINDOU_CLIENT_API", "http://127.0.0.1:5002")

# A real product has its users in its database.
NAMES = {"coach": "Coach Maya", "ann": "Ann Lee", "ben": "Ben Wu"}

chat = Jindou(os.getenv("JINDOU_API", "http://127.0.0.1:5001"),
              token=(DATA / "manager.token").read_text(),
              jwt_secret=(DATA / "jwt.secret").read_text())
app = Flask(__name__)
app.config.update(SECRET_KEY=secrets.token_hex(), SESSION_COOKIE_SAMESITE="Lax")

# The coach is the only member. The coach can change slow mode, so only a new group gets it.
chat.groups.set("spin", name="Spin class", admins=["coach"], public_read=True, public_write=True,
                slow_seconds=None if chat.groups.get("spin") else 10)


@app.get("/")
def page() -> Response:
    return render_template("class.html", server=CLIENT_API, name=NAMES.get(session.get("uid", "")))


@app.get("/login/<uid>")
def login(uid: str) -> Response:
    """For this example only. Anybody can be any user."""
    session["uid"] = uid if uid in NAMES else abort(404)
    return redirect("/")


@app.get("/token")
def token() -> Response:
    """Signing makes no request, so thousands of viewers can arrive at once."""
    uid = session.get("uid")
    signed = chat.token(uid, name=NAMES[uid]) if uid else chat.guest_token(["spin"])
    return {"token": signed}, {"Cache-Control": "no-store"}
