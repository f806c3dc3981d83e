#pragma once

#include "messages/catalog/command.hpp"
#include "messages/wire/frame.hpp"
#include "storage/chat/search/index_source.hpp"

#include <deque>
#include <map>
#include <stdexcept>
#include <string>
#include <utility>
#include <vector>

namespace jindou::test {

/// One Raft group in memory, as the search index reads it. The channel number
/// `n` is the group channel `room<n>`. Each read waits for `respond`.
class fake_index_source final : public storage::index_source {
public:
  struct message {
    std::uint32_t channel = 0;
    message_seq seq = 0;
    std::uint64_t entry = 0;
    std::string payload;
    std::string number = {};
    std::uint32_t expire = 0;
    change_number change = 0;
    bool deleted = false;
  };

  static channel_key key(std::uint32_t n) {
    return {channel_type::group, "room" + std::to_string(n)};
  }

  message& send(std::uint32_t channel, const std::string& text) {
    return all.emplace_back(channel, ++last_seq_[channel],
                            append(command::append_message{}), json(text));
  }

  void edit(message& x, const std::string& text) {
    x.payload = json(text);
    x.change = change_number_of(append(command::message_edit{}), 0);
  }

  void remove(message& x) {
    edit(x, "");
    x.deleted = true;
  }

  void purge(std::uint32_t channel) {
    hidden_[key(channel)] = last_seq_[channel];
    append(command::messages_hide{key(channel), 0, {}});
  }

  void end_stream(const message& x, const std::string& text) {
    command::event_put event;
    event.channel = key(x.channel);
    event.client_msg_no = x.number;
    event.event.key = main_stream;
    event.event.status = stream_status::closed;
    event.event.text.assign(as_bytes(text).begin(), as_bytes(text).end());
    streams_[x.number] = {event.event};
    append(event);
  }

  void trim() {
    trimmed_ = applied();
  }

  bool shows(const message& x) {
    return !x.deleted && x.seq > hidden_[key(x.channel)];
  }

  storage::index_read<std::vector<log_cursor>> ends() override {
    co_await pause_.wait();
    ++calls;
    co_return std::vector{cursor(0)};
  }

  bool is_current(group_id) override {
    return current;
  }

  group_id group_of(const channel_key&) override {
    return 1;
  }

  storage::index_read<log_page> messages(group_id,
                                         std::uint64_t after) override {
    co_await pause_.wait();
    log_page res{{cursor(std::min(after + 50, applied()))}};
    for (const auto& x : all)
      if (x.entry > after && x.entry <= after + 50 && shows(x))
        res.messages.push_back({1, x.entry, key(x.channel), stored(x)});
    co_return res;
  }

  storage::index_read<std::vector<raft::entry>>
  entries(group_id, std::uint64_t first, std::uint64_t last) override {
    co_await pause_.wait();
    if (first <= trimmed_)
      co_return errc::not_found;
    co_return std::vector(log_.begin() + static_cast<std::ptrdiff_t>(first - 1),
                          log_.begin() + static_cast<std::ptrdiff_t>(last));
  }

  storage::index_read<revision_page> revisions(group_id,
                                               change_number after) override {
    co_await pause_.wait();
    revision_page res;
    res.passed = res.latest = last_change_of(applied());
    for (const auto& x : all)
      if (x.change > after && (x.deleted || shows(x)))
        res.changes.push_back({x.change, key(x.channel), stored(x)});
    co_return res;
  }

  storage::index_read<std::vector<message_seq>>
  hidden_to(std::span<const channel_key> channels) override {
    co_await pause_.wait();
    std::vector<message_seq> res;
    for (const auto& x : channels)
      res.push_back(hidden_[x]);
    co_return res;
  }

  storage::index_read<std::vector<stream_state>>
  streams(const channel_key&, message_seq, const std::string& number) override {
    co_await pause_.wait();
    if (throws)
      throw std::runtime_error{"broken"};
    co_return streams_[number];
  }

  /// Responds to the reads of `task` until it has ended.
  template <class T>
  T serve(storage::index_task<T> task) {
    while (!task.is_done())
      respond();
    return task.take();
  }

  void respond() {
    pause_.resume();
  }

  std::uint64_t applied() const {
    return log_.size();
  }

  std::deque<message> all;
  record::rep_t rep = 1;
  std::uint64_t term = 1;
  bool current = true;
  bool throws = false;
  std::size_t calls = 0;

private:
  static std::string json(const std::string& text) {
    return R"({"type":1,"content":")" + text + "\"}";
  }

  std::uint64_t append(const command::any& x) {
    byte_vector bytes;
    command::encode(x, bytes);
    record::stamp(bytes, {.kind = record::kind::command,
                          .op = static_cast<std::uint8_t>(command::op_of(x)),
                          .index = applied() + 1,
                          .term = term});
    log_.push_back({.index = applied() + 1, .bytes = shared_bytes{bytes}});
    return applied();
  }

  log_cursor cursor(std::uint64_t passed) const {
    return {.group = 1, .passed = passed, .applied = applied(), .rep = rep};
  }

  /// The time of a message is its log index in seconds.
  static stored_message stored(const message& x) {
    stored_message res;
    res.body.chan_no = x.channel;
    res.body.expire = x.expire;
    res.body.setting = x.number.empty() ? 0 : wire::setting::stream;
    res.body.client_msg_no = x.number;
    res.body.payload = x.payload;
    res.seq = x.seq;
    res.time = x.entry * 1'000;
    res.deleted = x.deleted;
    return res;
  }

  storage::index_pause pause_;
  std::vector<raft::entry> log_;
  std::uint64_t trimmed_ = 0;
  std::map<std::uint32_t, message_seq> last_seq_;
  std::map<channel_key, message_seq> hidden_;
  std::map<std::string, std::vector<stream_state>> streams_;
};

} // namespace jindou::test
