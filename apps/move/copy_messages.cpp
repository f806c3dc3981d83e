#include "apps/move/channel_copy.hpp"
#include "apps/move/copy.hpp"
#include "apps/move/storable.hpp"
#include "messages/basics/channel_id.hpp"

#include <algorithm>
#include <list>
#include <span>
#include <vector>

namespace jindou::moving {

namespace {

/// The maximum number of channels in one request to v2. Reading 50 channels in
/// one request takes a third of the time of separate requests.
constexpr std::size_t channels_per_call = 50;
constexpr message_seq messages_per_call = 500;

/// A channel of v2, and where it ends in jindou.
struct channel_task {
  used_channels::value_type* channel = nullptr;
  /// Why jindou cannot use the channel id, or "".
  std::string why_left;
  message_seq have = 0;
  message_id last_id = 0;
  /// False if jindou has not said where the channel ends.
  bool known = true;
};

/// A group of channels whose messages are read in one request, from the v2 node
/// that leads them all. A batch is either one channel with many messages, or
/// several channels whose messages fit into one response.
struct channel_batch {
  std::string leader;
  std::vector<channel_task> tasks;
  message_seq messages = 0;
};

/// Returns why the messages of a channel stay behind, and reports it.
std::string why_left(worker& by, const channel_key& key) {
  const auto name = "messages of " + name_of(key);
  // v2 accepts a sender uid that contains "@", which makes the id of a
  // one-to-one chat ambiguous. No client can name such a chat.
  if (key.type == channel_type::person && !split_channel_id(key.id)) {
    std::string why = "that id does not name two users";
    by.log.note_about("messages of {} stay behind: " + why, name_of(key));
    return why;
  }
  auto why = why_unusable(key);
  if (!why.empty())
    by.files.skip(name, why, json_of(key));
  return why;
}

void read_ends(worker& by, std::span<channel_task> all) {
  auto rows = json::array();
  for (const auto& x : all)
    if (x.why_left.empty())
      rows.push_back(json_of(x.channel->first));
  const auto ends = read_back(by, "histories", std::move(rows));
  auto end = ends.begin();
  for (auto& x : all)
    if (x.why_left.empty()) {
      x.known = !end->is_null();
      x.have = number_in(*end, "message_seq");
      x.last_id = number_in(*end++, "message_id");
    }
}

answer read_pages(worker& by, const std::string& leader, json channels,
                  message_seq each) {
  json question{{"uid", "____mover"}, {"msg_count", each}};
  question["channels"] = std::move(channels);
  return by.old.post("/conversation/syncMessages", question, leader);
}

const json& page_in(const json& all, const channel_key& key) {
  static const json none;
  for (const auto& x : all)
    if (channel_in(x) == key)
      return field(x, "messages");
  return none;
}

/// Imports the streams again that got events after their message was imported.
/// It searches from the newest message, because such messages are recent.
void update_streams(worker& by, const std::string& leader,
                    used_channels::value_type& of) {
  auto& left = of.second.changed_streams;
  for (auto end = of.second.last_seq; end > 0 && !left.empty();) {
    const auto each = std::min<message_seq>(end, 50);
    auto question = json_of(of.first);
    question["last_msg_seq"] = (end -= each) + 1;
    const auto pages = read_pages(by, leader, json::array({question}), each);
    if (!by.got(pages, "streams of " + name_of(of.first)))
      return;
    for (const auto& message : page_in(*pages, of.first)) {
      const auto number = text_in(message, "client_msg_no");
      if (left.contains(number) && !copy_streams(by, of.first, message))
        return;
      left.erase(number);
    }
  }
  left.clear();
}

void copy_pages(worker& by, const std::string& leader,
                std::vector<channel_copy*> open) {
  for (auto each = messages_per_call; !open.empty();) {
    auto questions = json::array();
    for (const auto* x : open)
      questions.push_back(x->question());
    const auto pages = read_pages(by, leader, std::move(questions), each);
    if (!pages && pages.error().too_large && each > 2) {
      each = std::max<message_seq>(2, each / 8);
      continue;
    }
    for (auto* x : open)
      if (pages)
        x->take(page_in(*pages, x->key()));
      else
        x->give_up(pages.error().text);
    std::erase_if(open, [](const channel_copy* x) { return x->done(); });
  }
}

void copy_batch(worker& by, channel_batch& batch) {
  std::list<channel_copy> all;
  std::vector<channel_copy*> open;
  open.reserve(batch.tasks.size());
  for (const auto& x : batch.tasks)
    open.push_back(&all.emplace_back(by, *x.channel, x.have, x.why_left));
  copy_pages(by, batch.leader, std::move(open));
  read_ends(by, batch.tasks);
  auto copy = all.begin();
  for (const auto& x : batch.tasks) {
    copy++->count(x.have);
    if (x.have == x.channel->second.last_seq)
      update_streams(by, batch.leader, *x.channel);
  }
}

/// Returns false, and counts the channel, if there is nothing to read from v2.
/// With `must_compare`, that requires the id of the last message to be equal.
bool needs_reading(worker& by, const channel_task& x, bool must_compare) {
  const auto& [key, old] = *x.channel;
  if (x.have > old.last_seq)
    stop_for_own_messages(by.log, key);
  const auto is_equal = old.last_id != 0 && old.last_id == x.last_id;
  if (x.known
      && (x.have < old.last_seq || !old.changed_streams.empty()
          || (must_compare && !is_equal)))
    return true;
  by.log.count(subject::messages, {old.last_seq, x.have, 0});
  by.log.count(subject::channels, {1, x.known ? 1U : 0U, 0});
  return false;
}

std::vector<channel_batch> batches_of(std::vector<channel_task> tasks,
                                      const old_cluster& from) {
  std::vector<channel_batch> res;
  // For each v2 node, the index in `res` of the batch that is being filled with
  // the channels that this node leads.
  std::map<std::uint64_t, std::size_t> open;
  for (auto& x : tasks) {
    const auto& old = x.channel->second;
    const auto messages = old.last_seq - x.have + 1;
    const auto [i, is_new] = open.try_emplace(old.leader, 0);
    if (is_new || res[i->second].tasks.size() == channels_per_call
        || res[i->second].messages + messages > messages_per_call) {
      i->second = res.size();
      res.push_back({from.url_of(old.leader), {}});
    }
    res[i->second].tasks.push_back(std::move(x));
    res[i->second].messages += messages;
  }
  return res;
}

} // namespace

void copy_messages(worker& by, const old_cluster& from, old_state& state) {
  std::vector<channel_task> tasks;
  for (auto& x : state.used)
    if (x.second.last_seq > 0)
      tasks.push_back({&x, why_left(by, x.first)});
  by.in_batches("histories", tasks.size(),
                [&](worker& one, std::size_t first, std::size_t n) {
                  read_ends(one, std::span{tasks}.subspan(first, n));
                });
  // A run that saves its state compares early, so that the last run need not.
  const auto must_compare = by.options.last_run || !state.log.empty();
  std::erase_if(tasks, [&](const channel_task& x) {
    return !needs_reading(by, x, must_compare);
  });
  if (by.log.stopped())
    return;
  auto all = batches_of(std::move(tasks), from);
  by.in_parallel("messages", all.size(),
                 [&](worker& one, std::size_t i) { copy_batch(one, all[i]); });
  for (const auto& [key, x] : state.used)
    if (x.flags_guessed)
      by.log.note_about(
        "v2 does not tell the flags of message 1 of {}; it has the usual ones",
        name_of(key));
}

} // namespace jindou::moving
