#include "tests/whole_cluster/client_socket.hpp"

#include <spdlog/fmt/fmt.h>

#include <utility>
#include <variant>

namespace jindou::whole {

namespace {

test::counting_io& shared_io() {
  static test::counting_io one;
  return one;
}

} // namespace

client_socket::client_socket(timeline& time, ledger& book, member& at,
                             visit& noted)
    : recording_session(at.next_connection(), shared_io()),
      record(noted),
      time_(time),
      book_(book),
      at_(at) {
  // nop
}

void client_socket::connect(const std::string& device) {
  record.node = at_.id;
  record.connection = id();
  record.login.begin = time_.now();
  wire::connect_frame f;
  f.version = wire::latest_version;
  f.uid = record.uid;
  f.device_id = texts_.emplace_back(device);
  f.token = texts_.emplace_back(std::to_string(record.token));
  note(fmt::format("CONNECT {} token {}", id(), record.token));
  hand_over({connect_request{f, false}});
}

void client_socket::send_all(const std::vector<std::size_t>& numbers) {
  std::vector<user_event> events;
  events.reserve(numbers.size());
  const auto* partner = record.uid == "bob" ? "dan" : "bob";
  for (auto number : numbers) {
    auto& x = book_.messages[number];
    x.attempts.push_back(
      {.over = &record, .time = {time_.now()}, .as = {.message = number}});
    wire::send_frame f;
    f.flags.no_persist = x.no_persist;
    f.client_seq = static_cast<std::uint32_t>(attempts_.size());
    f.channel_type = key_of(x.to).type;
    f.channel_id
      = texts_.emplace_back(x.to == chat::talk ? partner : key_of(x.to).id);
    f.payload = f.client_msg_no = texts_.emplace_back(std::to_string(number));
    attempts_.push_back(&x.attempts.back());
    events.emplace_back(f);
    note(fmt::format("SEND message {} to {}", number, f.channel_id));
  }
  hand_over(std::move(events));
}

void client_socket::hang_up() {
  if (record.closed != never)
    return;
  record.closed = time_.now();
  note("closed");
  time_.after({}, [self = shared_from_this()] {
    self->at_.deliver({self->record.uid, self, {}, {session_closed{}}},
                      [self](user_batch&, errc) {
                        self->record.forgotten = self->time_.now();
                      });
  });
}

bool client_socket::is_over() {
  if (at_.life.dead()
      || (!record.is_open() && time_.now() > record.login.begin + 4s))
    hang_up();
  return record.closed != never;
}

session::pushed client_socket::append(shared_bytes bytes, frame_count count) {
  if (record.closed != never)
    return pushed::closed;
  auto res = recording_session::append(std::move(bytes), count);
  for (auto& f : frames(wire::latest_version))
    on_frame(f);
  written.clear();
  return res;
}

void client_socket::refuse(errc, shared_bytes connack) {
  append(std::move(connack), {});
  hang_up();
}

void client_socket::close(wire::reason why, std::string_view,
                          std::chrono::milliseconds linger) {
  record.kicked |= why != wire::reason::unknown;
  note(fmt::format("is to leave, reason {}", static_cast<int>(why)));
  if (linger == 0ms)
    return hang_up();
  time_.after(time_.between(1ms, 500ms),
              [self = shared_from_this()] { self->hang_up(); });
}

void client_socket::on_frame(const wire::frame& f) {
  if (auto* connack = std::get_if<wire::connack_frame>(&f)) {
    record.connack = static_cast<wire::reason>(connack->reason);
    record.login.end = time_.now();
    note(fmt::format("CONNACK {}", connack->reason));
  } else if (auto* recv = std::get_if<wire::recv_frame>(&f)) {
    row x{recv->message_seq, static_cast<message_id>(recv->message_id),
          std::stoul(std::string{recv->payload})};
    record.received[book_.messages.at(x.message).to].push_back(x);
    note(fmt::format("RECV message {} seq {}", x.message, x.seq));
  } else {
    on_sendack(std::get<wire::sendack_frame>(f));
  }
}

void client_socket::on_sendack(const wire::sendack_frame& f) {
  auto& x = *attempts_.at(f.client_seq);
  book_.require(x.time.end == never, "L2", "answered twice: message",
                x.as.message);
  x.time.end = time_.now();
  x.reason = static_cast<wire::reason>(f.reason);
  x.as.seq = f.message_seq;
  x.as.id = static_cast<message_id>(f.message_id);
  note(fmt::format("SENDACK message {} reason {} seq {} id {}", x.as.message,
                   f.reason, x.as.seq, x.as.id));
}

/// Delivers events to the user actor and checks that it accepts them. The
/// queues are never nearly full in this simulation, so no event may be
/// rejected.
void client_socket::hand_over(std::vector<user_event> events) {
  at_.deliver({record.uid, shared_from_this(), {}, std::move(events)},
              [&book = book_, &life = at_.life](user_batch& x, errc e) {
                book.require(e == errc::none || life.dead(), "L2",
                             "a user dropped events of connection",
                             x.from->id());
              });
}

void client_socket::note(const std::string& what) {
  time_.note(
    fmt::format("{} at {}.{}: {}", record.uid, at_.id, id() & 0xffff, what));
}

} // namespace jindou::whole
