"""A school with a chat for each class, announcements, and reminders by e-mail. See README.md."""
import os
import re
import secrets
import smtplib
import threading
from email.message import EmailMessage
from pathlib import Path

from flask import Flask, abort, redirect, render_template, request, session
from flask.typing import ResponseReturnValue as Response

from jindou import Jindou, JindouError, Reminder, UnreadChat, WebhookError

DATA = Path(os.getenv("JINDOU_DATA", Path(__file__).parent / "../../data"))
CLIENT_API = os.getenv("JINDOU_CLIENT_API", "http://127.0.0.1:5002")
SMTP_SERVER = os.getenv("SMTP_SERVER", "127.0.0.1:8025")

# A real school has these in its database.
NAMES = {"tess": "Tess Moreau", "ann": "Ann Lee", "ben": "Ben Wu", "cem": "Cem Aydin"}
CLASSES = {"7": ("tess", ["ann", "ben"]), "8": ("tess", ["cem"])}  # The teacher and the students.
TITLES = {f"{kind}-{number}": f"{title} {number}" for number in CLASSES
          for kind, title in [("class", "Class"), ("news", "Announcements of class")]}
mailed: set[str] = set()
mail_locks = {uid: threading.Lock() for uid in NAMES}

chat = Jindou(os.getenv("JINDOU_API", "http://127.0.0.1:5001"),
              token=(DATA / "manager.token").read_text(),
              jwt_secret=(DATA / "jwt.secret").read_text(),
              webhook_secret=(DATA / "webhook.secret").read_text())
app = Flask(__name__)
app.config.update(SECRET_KEY=secrets.token_hex(), SESSION_COOKIE_SAMESITE="Lax")


def current_user() -> str:
    return str(session.get("uid") or abort(401))


@app.get("/login/<uid>")
def login(uid: str) -> Response:
    """For this example only. Anybody can be any user."""
    session["uid"] = uid if uid in NAMES else abort(404)
    return redirect("/")


@app.get("/token")
def token() -> Response:
    uid = current_user()
    return {"token": chat.token(uid, name=NAMES[uid])}, {"Cache-Control": "no-store"}


def update_groups(number: str) -> None:
    """This writes only what differs, so each page view can call it."""
    teacher, students = CLASSES[number]
    for group, read_only in [(f"class-{number}", False), (f"news-{number}", True)]:
        # The teacher can lock and unlock a group, so only a new group gets `read_only`.
        chat.groups.set(group, name=TITLES[group], members=students, admins=[teacher],
                        read_only=None if chat.groups.get(group) else read_only)


@app.get("/")
def home() -> Response:
    uid = current_user()
    for number, (teacher, students) in CLASSES.items():
        if uid == teacher or uid in students:
            update_groups(number)
    taught = [number for number, (teacher, _) in CLASSES.items() if uid == teacher]
    return render_template("home.html", name=NAMES[uid], server=CLIENT_API, taught=taught,
                           key=secrets.token_hex())


@app.post("/announce/<number>")
def announce(number: str) -> Response:
    uid = current_user()
    # The node trusts the back end, so this is the only check of the sender.
    if number not in CLASSES or CLASSES[number][0] != uid:
        abort(403)
    # With the key of the form, a second click sends nothing.
    chat.send(group=f"news-{number}", sender=uid, text=request.form["text"],
              idempotency_key=request.form["key"] or None)
    return redirect("/", 303)


def one_line(text: str) -> str:
    """With line breaks or marks of direction, a student could add a line in the teacher's name."""
    return re.sub(r"[\s\x00-\x1f\x7f-\x9f\u202a-\u202e\u2066-\u2069]+", " ", text)


def section(unread: UnreadChat) -> str:
    """All names come from the school's own data, so no user can choose one."""
    lines = [f"  {NAMES.get(x.sender or '', 'Unknown')}: {one_line(x.plain_text or x.text)}"
             for x in unread.messages]
    return "\n".join([TITLES[unread.group or ""], *lines])


def mail(reminder: Reminder) -> None:
    chats = [x for x in reminder.chats if x.group in TITLES]
    if not chats:
        return
    message = EmailMessage()
    message["From"], message["To"] = "chat@school.example", f"{reminder.uid}@school.example"
    message["Subject"] = f"Unread messages: {sum(x.unread for x in chats)}"
    message.set_content("\n\n".join(map(section, chats)))
    with smtplib.SMTP(SMTP_SERVER, timeout=5) as smtp:
        smtp.send_message(message)


@app.post("/webhook")
def webhook() -> Response:
    try:
        reminder = chat.webhooks.parse(request).reminder
    except WebhookError:
        abort(401)
    if not reminder or reminder.uid not in NAMES:
        return ""
    # The node repeats a request that has failed or is slow, even while its mail is being sent.
    with mail_locks[reminder.uid]:
        if reminder.id not in mailed:
            mail(reminder)  # If this fails, Flask responds with status 500.
            mailed.add(reminder.id)
    return ""


@app.errorhandler(JindouError)
def chat_failed(error: JindouError) -> Response:
    app.logger.error("%s", error)
    return "The chat server has failed. Try again.", 502
