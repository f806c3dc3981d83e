#include "apps/exit_code.hpp"
#include "apps/move/copy.hpp"
#include "apps/move/old_messages.hpp"
#include "messages/basics/channel_id.hpp"

#include <nlohmann/json.hpp>
#include <spdlog/fmt/fmt.h>

#include <algorithm>
#include <list>
#include <optional>
#include <utility>
#include <vector>

namespace jindou::moving {

namespace {

/// The maximum number of channels in one request to v2. Reading 50 channels in
/// one request takes a third of the time of separate requests.
constexpr std::size_t channels_per_call = 50;
constexpr message_seq messages_per_call = 500;

/// An import request is sent when its payloads reach this size, which is a
/// quarter of the largest request that jindou accepts.
constexpr std::size_t import_bytes_enough = 4 << 20;

/// Copies the messages of one channel from v2 to jindou, page by page.
class channel_copy {
public:
  channel_copy(worker& by, const used_channels::value_type& of)
      : by_(by), key_(of.first), last_(of.second.last_seq) {
    auto there = seq_at_node();
    before_ = have_ = there.value_or(0);
    if (have_ > last_)
      stop_for_own_messages();
    // The final run of the import also reads channels that are already fully
    // copied. This makes jindou compare the newest message of every channel
    // with the one in v2.
    done_ = !there || (have_ == last_ && !by.options.last_run);
  }

  const channel_key& key() const {
    return key_;
  }

  bool done() const {
    return done_;
  }

  /// Builds the JSON that asks v2 for the next page of this channel's messages.
  /// The page starts with the last message that jindou already has, for two
  /// reasons. First, v2 omits the flags of the first message of a page. Second,
  /// jindou checks that this message equals its own copy.
  json question() const {
    auto res = json_of(key_);
    res["last_msg_seq"] = std::max<message_seq>(have_, 1);
    return res;
  }

  void take(const json& page) {
    auto had = have_;
    for (auto i = page.begin(); i != page.end() && !done_; ++i)
      if (number_in(*i, "message_seq") <= last_)
        add(*i);
    send();
    if (!done_ && have_ == had && have_ < last_)
      give_up(fmt::format("v2 gives out none behind {} of {}", have_, last_));
    done_ = done_ || have_ == last_;
  }

  void give_up(const std::string& why) {
    by_.log.fault("messages of " + name_of(key_) + ": " + why);
    done_ = true;
  }

  /// Checks that jindou has all messages that were sent to it, and adds this
  /// channel's totals to the report.
  void count() {
    auto there = have_ == before_ ? have_ : seq_at_node().value_or(0);
    if (there != have_)
      give_up(fmt::format("jindou has {}, not {}", there, have_));
    by_.log.count(subject::messages, {last_, there, 0});
    by_.log.count(subject::channels,
                  {1, there == last_ ? 1U : 0U, have_ == before_ ? 0U : 1U});
  }

private:
  std::optional<message_seq> seq_at_node() {
    auto x = by_.node.get("/channel/max_message_seq" + query_of(key_));
    if (!by_.got(x, "messages of " + name_of(key_)))
      return {};
    return number_in(*x, "message_seq");
  }

  void stop_for_own_messages() {
    by_.log.stop(exit_code::refused,
                 "jindou has messages that v2 has not, in " + name_of(key_)
                   + "; move into a node that nobody has written to");
  }

  void add(const json& message) {
    auto seq = number_in(message, "message_seq");
    if (seq > have_ && !copy_streams(message)) {
      done_ = true;
      return;
    }
    auto& row = rows_.emplace_back();
    for (auto* name :
         {"header", "setting", "message_id", "client_msg_no", "message_seq",
          "from_uid", "topic", "expire", "timestamp", "payload"})
      row[name] = field(message, name);
    if (seq == 1 && have_ == 0)
      row["header"] = first_header(by_, key_, message);
    for (auto* name : {"payload", "topic", "client_msg_no"})
      bytes_ += text_in(message, name).size();
    if (bytes_ >= import_bytes_enough)
      send();
  }

  /// Imports the streams of `message`, which hold content that was sent in
  /// parts. They must be imported before the message, because the next run
  /// continues after the last imported message. Returns false if a stream is
  /// still open, so that the message has to wait for a later run.
  bool copy_streams(const json& message) {
    if (!by_.options.last_run && is_streaming(message)) {
      by_.log.note("a stream is open in " + name_of(key_)
                   + "; the next run goes on from there");
      return false;
    }
    if (auto rows = streams_of(by_, key_, message); !rows.empty())
      by_.got(by_.node.post("/import/events", {{"events", std::move(rows)}}),
              fmt::format("streams of message {} of {}",
                          number_in(message, "message_seq"), name_of(key_)));
    return true;
  }

  void send() {
    if (rows_.empty())
      return;
    auto seq = std::max(have_, number_in(rows_.back(), "message_seq"));
    json body;
    body["channels"].emplace_back(json_of(key_))["messages"]
      = std::exchange(rows_, json::array());
    bytes_ = 0;
    auto stored = by_.node.post("/import/messages", body);
    if (stored)
      return by_.log.count(subject::messages,
                           {0, 0, seq - std::exchange(have_, seq)});
    give_up(stored.error().text);
    for (auto* words : {"was sent to this server", "is another one here"})
      if (stored.error().text.find(words) != std::string::npos)
        stop_for_own_messages();
  }

  worker& by_;
  const channel_key& key_;
  message_seq last_;
  message_seq before_ = 0;
  message_seq have_ = 0;
  bool done_ = false;
  json rows_ = json::array();
  std::size_t bytes_ = 0;
};

/// A group of channels whose messages are read in one request, from the v2 node
/// that leads them all. A batch is either one channel with many messages, or
/// several channels whose messages fit into one response.
struct channel_batch {
  std::string leader;
  std::vector<const used_channels::value_type*> channels;
  message_seq messages = 0;
};

const json& page_in(const json& all, const channel_key& key) {
  static const json none;
  for (auto& x : all)
    if (channel_in(x) == key)
      return field(x, "messages");
  return none;
}

void copy_batch(worker& by, const channel_batch& batch) {
  std::list<channel_copy> all;
  for (auto* x : batch.channels)
    all.emplace_back(by, *x);
  auto counted = [](channel_copy& x) {
    if (x.done())
      x.count();
    return x.done();
  };
  auto each = messages_per_call;
  for (all.remove_if(counted); !all.empty(); all.remove_if(counted)) {
    json question{{"uid", "____mover"}, {"msg_count", each}};
    for (auto& x : all)
      question["channels"].push_back(x.question());
    auto pages
      = by.old.post("/conversation/syncMessages", question, batch.leader);
    if (!pages && pages.error().too_large && each > 2) {
      each = std::max<message_seq>(2, each / 8);
      continue;
    }
    for (auto& x : all)
      if (pages)
        x.take(page_in(*pages, x.key()));
      else
        x.give_up(pages.error().text);
  }
}

} // namespace

void copy_messages(worker& by, const old_nodes& nodes,
                   const used_channels& used) {
  std::vector<channel_batch> all;
  // For each v2 node, the index in `all` of the batch that is being filled with
  // the channels that this node leads.
  std::map<std::uint64_t, std::size_t> open;
  for (auto& x : used) {
    auto [last_seq, leader] = x.second;
    // v2 accepts a sender uid that contains "@", which makes the id of a
    // one-to-one chat ambiguous. Such a chat is skipped. The report gets only a
    // note, because an error would make every run fail.
    if (x.first.type == channel_type::person && !split_channel_id(x.first.id)) {
      by.log.note("messages of " + name_of(x.first)
                  + " stay behind: that id does not name two users");
      by.log.count(subject::messages, {last_seq, 0, 0});
      by.log.count(subject::channels, {1, 0, 0});
      continue;
    }
    auto [i, fresh] = open.try_emplace(leader, 0);
    if (fresh || all[i->second].channels.size() == channels_per_call
        || all[i->second].messages + last_seq > messages_per_call) {
      i->second = all.size();
      all.push_back({nodes.contains(leader) ? nodes.at(leader) : "", {}});
    }
    all[i->second].channels.push_back(&x);
    all[i->second].messages += last_seq;
  }
  by.in_parallel("messages", all.size(),
                 [&](worker& one, std::size_t i) { copy_batch(one, all[i]); });
}

} // namespace jindou::moving
