#pragma once

#include "messages/pools/session.hpp"
#include "messages/wire/codec.hpp"

#include <algorithm>
#include <functional>
#include <mutex>
#include <stdexcept>
#include <string>
#include <utility>
#include <vector>

namespace jindou::test {

/// An io thread that only counts.
class counting_io : public io_port {
public:
  void wake(std::vector<session_ptr> dirty) override {
    wakes += 1;
    woken += dirty.size();
  }

  std::size_t wakes = 0;
  std::size_t woken = 0;
};

/// A connection without a socket: keeps what was written to it.
class recording_session : public session {
public:
  explicit recording_session(connection_id number, counting_io& port)
      : id_(number), io_(&port) {
    // nop
  }

  connection_id id() const override {
    return id_;
  }

  const session_transport& transport() const override {
    return transport_;
  }

  io_port& io() override {
    return *io_;
  }

  std::shared_ptr<const session_identity> identity() const override {
    return who_;
  }

  void establish(session_identity who) override {
    who_ = std::make_shared<const session_identity>(std::move(who));
  }

  void welcome(shared_bytes connack) override {
    if (on_welcome)
      on_welcome();
    append(std::move(connack), {});
  }

  void refuse(errc, shared_bytes connack) override {
    refused = true;
    append(std::move(connack), {});
  }

  pushed append(shared_bytes frames, frame_count) override {
    if (failures > 0) {
      --failures;
      throw std::runtime_error{"no room"};
    }
    if (answer == pushed::full || answer == pushed::closed)
      return answer;
    auto bytes = frames.span();
    written.insert(written.end(), bytes.begin(), bytes.end());
    ++appends;
    return answer;
  }

  void answered(std::size_t n) override {
    answers += n;
  }

  void close(wire::reason why, std::string_view text,
             std::chrono::milliseconds linger) override {
    closes.emplace_back(static_cast<int>(why), std::string{text});
    cut_off_ = cut_off_ || linger.count() == 0;
  }

  bool is_cut_off() const override {
    return cut_off_;
  }

  void remember(unacked_recv x) override {
    remembered.push_back(std::move(x));
  }

  std::optional<unacked_recv> acknowledge(message_id id) override {
    auto same = [&](auto& x) { return x.id == id; };
    auto i = std::find_if(remembered.begin(), remembered.end(), same);
    if (i == remembered.end())
      return std::nullopt;
    std::optional res{std::move(*i)};
    remembered.erase(i);
    return res;
  }

  std::vector<unacked_recv> take_due(std::int64_t before_ms, std::int64_t,
                                     unsigned attempts_max) override {
    due_before_ms = before_ms;
    due_attempts_max = attempts_max;
    return std::exchange(due, {});
  }

  bool wants_message_updates() const override {
    return opted_in;
  }

  /// Cuts everything written so far into frames.
  std::vector<wire::frame> frames(std::uint8_t version) const {
    std::vector<wire::frame> res;
    byte_span rest{written};
    while (!rest.empty()) {
      auto x = wire::decode(rest, version);
      auto* one = std::get_if<wire::decoded>(&x);
      if (one == nullptr)
        break;
      res.push_back(one->frame);
      rest = rest.subspan(one->bytes);
    }
    return res;
  }

  /// Reads at the version of the login.
  template <class T>
  std::vector<T> all() const {
    return all<T>(who_ ? who_->version : wire::latest_version);
  }

  template <class T>
  std::vector<T> all(std::uint8_t version) const {
    std::vector<T> res;
    for (auto& f : frames(version))
      if (auto* x = std::get_if<T>(&f))
        res.push_back(*x);
    return res;
  }

  /// Runs in front of the CONNACK.
  std::function<void()> on_welcome;
  bool refused = false;
  bool opted_in = false;
  pushed answer = pushed::wake;
  /// So many of the next appends throw.
  int failures = 0;
  byte_vector written;
  std::size_t appends = 0;
  std::size_t answers = 0;
  std::vector<std::pair<int, std::string>> closes;
  std::vector<unacked_recv> remembered;
  /// What the next `take_due` finds, and what it was asked for.
  std::vector<unacked_recv> due;
  std::int64_t due_before_ms = 0;
  unsigned due_attempts_max = 0;

private:
  connection_id id_;
  bool cut_off_ = false;
  session_transport transport_;
  counting_io* io_;
  std::shared_ptr<const session_identity> who_;
};

/// Returns a session of `uid` that has logged in.
inline std::shared_ptr<recording_session>
logged_in_session(connection_id id, std::string uid, counting_io& io,
                  session_identity who = {}) {
  auto res = std::make_shared<recording_session>(id, io);
  who.uid = std::move(uid);
  who.version = who.version == 0 ? wire::latest_version : who.version;
  res->establish(std::move(who));
  return res;
}

} // namespace jindou::test
