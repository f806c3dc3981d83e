#include "apps/move/channel_copy.hpp"

#include "apps/exit_code.hpp"
#include "apps/move/storable.hpp"
#include "apps/move/v2/old_messages.hpp"
#include "messages/basics/channel_id.hpp"

#include <spdlog/fmt/fmt.h>

#include <algorithm>
#include <utility>

namespace jindou::moving {

namespace {

/// An import request is sent when its payloads reach this size, which is a
/// quarter of the largest request that jindou accepts.
constexpr std::size_t import_bytes_enough = 4 << 20;

std::string message_name(const channel_key& key, const json& message) {
  return fmt::format("message {} of {}", number_in(message, "message_seq"),
                     name_of(key));
}

/// The message as v2 gave it, with the stored id of its channel.
json saved_message(const channel_key& key, json message) {
  message.update(json_of(key));
  return message;
}

} // namespace

channel_copy::channel_copy(worker& by, used_channels::value_type& of,
                           message_seq have, std::string why_left)
    : by_(by),
      key_(of.first),
      used_(of.second),
      why_left_(std::move(why_left)),
      before_(have),
      have_(have) {
  // nop
}

json channel_copy::question() const {
  auto res = json_of(key_);
  res["last_msg_seq"] = std::max<message_seq>(have_, 1);
  return res;
}

void channel_copy::take(const json& page) {
  const auto had = have_;
  const auto last = used_.last_seq;
  message_id last_id = 0;
  for (auto i = page.begin(); i != page.end() && !done_; ++i) {
    if (number_in(*i, "message_seq") <= last)
      add(*i);
    if (number_in(*i, "message_seq") == last)
      last_id = number_in(*i, "message_id");
  }
  send();
  if (!done_ && have_ == last)
    used_.last_id = last_id;
  else if (!done_ && have_ == had)
    give_up(fmt::format("v2 gives out none behind {} of {}", have_, last));
  done_ = done_ || have_ == last;
}

void channel_copy::give_up(const std::string& why) {
  const auto name = "messages of " + name_of(key_);
  // v2 replaces bytes that are not UTF-8, so no request can name the channel.
  if (have_ == 0 && key_.id.find("\ufffd") != std::string::npos)
    by_.files.skip(name, "the id is not UTF-8, so " + why, json_of(key_));
  else
    by_.log.fault(name + ": " + why);
  done_ = true;
}

void channel_copy::count(message_seq there) {
  if (why_left_.empty() && there != have_)
    give_up(fmt::format("jindou has {}, not {}", there, have_));
  by_.log.count(subject::messages, {used_.last_seq, there, 0});
  by_.log.count(subject::channels, {1, there == used_.last_seq ? 1U : 0U,
                                    there == before_ ? 0U : 1U});
}

void channel_copy::add(const json& message) {
  const auto seq = number_in(message, "message_seq");
  if (!why_left_.empty()) {
    done_ = !by_.files.save("unmoved " + message_name(key_, message), why_left_,
                            saved_message(key_, message));
    have_ = seq;
    return;
  }
  const auto why = why_unstorable(key_, message);
  if (seq > have_ && !admit(message, why)) {
    done_ = true;
    return;
  }
  auto& row = rows_.emplace_back();
  for (const auto* name :
       {"header", "setting", "message_id", "client_msg_no", "message_seq",
        "from_uid", "topic", "expire", "timestamp", "payload"})
    row[name] = field(message, name);
  if (!why.empty())
    make_placeholder(row);
  if (seq == 1 && have_ == 0) {
    auto& header = row["header"] = first_header(by_, key_, message);
    used_.flags_guessed = header.is_null();
    if (used_.flags_guessed)
      header[is_command_channel(key_.id) ? "sync_once" : "red_dot"] = 1;
  }
  bytes_ += text_in(row, "payload").size();
  // JSON needs up to 6 bytes for one byte of text.
  for (const auto* name : {"from_uid", "topic", "client_msg_no"})
    bytes_ += 6 * text_in(row, name).size();
  if (bytes_ >= import_bytes_enough)
    send();
}

/// Returns false if a new message and all after it must wait for a later run.
/// Its streams are imported first, because the next run continues after the
/// last imported message.
bool channel_copy::admit(const json& listed, const std::string& why) {
  const auto whole = with_stream_fields(by_, key_, listed);
  if (!by_.got(whole, "stream of " + message_name(key_, listed)))
    return false;
  const auto& message = *whole;
  if (!by_.options.last_run && is_streaming(message)) {
    by_.log.note_about(
      "a stream is open in {}; the next run goes on from there", name_of(key_));
    return false;
  }
  used_.changed_streams.erase(text_in(message, "client_msg_no"));
  if (why.empty())
    return copy_streams(by_, key_, message);
  return by_.files.skip(message_name(key_, message), why,
                        saved_message(key_, message));
}

void channel_copy::send() {
  if (rows_.empty())
    return;
  const auto seq = std::max(have_, number_in(rows_.back(), "message_seq"));
  json body{{"from_v2", 1}};
  body["channels"].emplace_back(json_of(key_))["messages"]
    = std::exchange(rows_, json::array());
  bytes_ = 0;
  const auto stored = by_.node.post("/import/messages", body);
  if (stored)
    return by_.log.count(subject::messages,
                         {0, 0, seq - std::exchange(have_, seq)});
  give_up(stored.error().text);
  for (const auto* words : {"was sent to this server", "is another one here"})
    if (stored.error().text.find(words) != std::string::npos)
      stop_for_own_messages(by_.log, key_);
}

void stop_for_own_messages(report& log, const channel_key& key) {
  log.stop(exit_code::refused,
           "jindou has messages that v2 has not, in " + name_of(key)
             + "; move into a node that nobody has written to");
}

bool copy_streams(worker& by, const channel_key& key, const json& message) {
  auto rows = streams_of(by, key, message);
  if (rows && rows->empty())
    return true;
  const auto done
    = rows ? by.node.post("/import/events",
                          {{"from_v2", 1}, {"events", *std::move(rows)}})
           : rows;
  return done
         || (!by.log.stopped()
             && by.files.skip("streams of " + message_name(key, message),
                              done.error().text, saved_message(key, message)));
}

} // namespace jindou::moving
