#include "actors/chat/conversations/api/chat_counts.hpp"

#include "actors/chat/conversations/api/conversation_list.hpp"
#include "actors/chat/groups/label_reads.hpp"
#include "actors/chat/history/api/visible_history.hpp"
#include "actors/http/api/json/json_text.hpp"
#include "actors/http/api/request_fields.hpp"
#include "actors/node_api/reads.hpp"
#include "messages/basics/notes_id.hpp"
#include "messages/basics/try.hpp"
#include "messages/chat/groups/labels.hpp"
#include "messages/policy/attention.hpp"

#include <algorithm>
#include <cstdint>
#include <functional>
#include <map>
#include <span>
#include <tuple>
#include <utility>

namespace jindou::actors::http {

namespace {

/// So many chats take the node more than a second.
constexpr std::size_t counted_chats_max = 100'000;

/// Counts the chats of one request.
class tab_counter {
public:
  explicit tab_counter(const chat_counts_request& by)
      : by_(by), tabs_(by.sets.size()) {
    // nop
  }

  /// Shape: the chats come in the order of their channels, in which a ticket
  /// precedes its notes.
  void add(labelled_chat x, const listed_chat& shown) {
    if (const auto id = ticket_of_notes(x.of.channel, shown.flags);
        !id.empty()) {
      if (const auto i = tickets_.find(id); i != tickets_.end())
        i->second.shown = policy::with_notes(i->second.shown, shown);
    } else if ((shown.flags & command::channel_flags::has_notes) != 0) {
      tickets_.emplace(std::move(x.of.channel.id),
                       ticket{std::move(x.labels), shown});
    } else {
      count(x.of.channel, x.labels, shown);
    }
  }

  void write(json_object& to) {
    for (const auto& [id, x] : std::exchange(tickets_, {}))
      count({channel_type::group, id}, x.labels, x.shown);
    to.array("counts", tabs_, [this](const tab& x) {
      json_object res;
      res.number("chats", x.chats).number("unread", x.unread);
      if (by_.with_alerting || by_.per_chat)
        res.number("alerting", x.alerting);
      return res.end();
    });
    if (by_.per_chat)
      to.array("classes", classes_, class_json);
  }

private:
  struct tab {
    std::uint64_t chats = 0;
    std::uint64_t unread = 0;
    std::uint64_t alerting = 0;
  };

  struct ticket {
    std::string labels;
    listed_chat shown;
  };

  /// The ids of the chats by their sets, channel type, `unread` and `alerting`.
  using classes
    = std::map<std::tuple<std::vector<std::size_t>, std::uint8_t, bool, bool>,
               std::vector<std::string>>;

  static std::string class_json(const classes::value_type& x) {
    const auto& [sets, type, unread, alerting] = x.first;
    json_object res;
    res.array("sets", sets, [](std::size_t i) { return std::to_string(i); })
      .number("channel_type", type);
    if (unread)
      res.number("unread", 1);
    if (alerting)
      res.number("alerting", 1);
    return res.array("channel_ids", x.second, json_text).end();
  }

  void count(const channel_key& key, const std::string& labels,
             const listed_chat& shown) {
    if (!shown.is_listed || shown.is_archived)
      return;
    std::vector<std::size_t> sets;
    for (std::size_t i = 0; i < tabs_.size(); ++i) {
      if (!has_labels(labels, by_.sets[i]))
        continue;
      sets.push_back(i);
      ++tabs_[i].chats;
      tabs_[i].unread += shown.is_unread ? 1 : 0;
      tabs_[i].alerting += shown.is_alerting ? 1 : 0;
    }
    if (by_.per_chat)
      classes_[{std::move(sets), key.type, shown.is_unread, shown.is_alerting}]
        .emplace_back(shown_to(by_.uid, key));
  }

  const chat_counts_request& by_;
  std::vector<tab> tabs_;
  classes classes_;
  /// The tickets with notes. They count at the end.
  std::map<std::string, ticket, std::less<>> tickets_;
};

waiting<result<void>> count_some_chats(http_call& call,
                                       const chat_counts_request& by,
                                       std::vector<conversation_view> some,
                                       tab_counter& to) {
  const conversation_sync_request unfiltered;
  std::erase_if(some, [&](auto& x) { return is_left_out(x, unfiltered); });
  CO_TRY(all, co_await keep_labelled(call, std::move(some), by.sets));
  for (std::span left{all}; !left.empty();) {
    const auto part
      = left.first(std::min(fetch_listed_chats::chats_max, left.size()));
    left = left.subspan(part.size());
    fetch_listed_chats query{by.uid, {}, reads_since_join(call)};
    query.chats.reserve(part.size());
    for (const auto& x : part)
      query.chats.push_back(x.of);
    CO_TRY(found, co_await call.read(std::move(query)));
    for (std::size_t i = 0; i < part.size(); ++i)
      to.add(std::move(part[i]), found[i]);
  }
  co_return result<void>{};
}

} // namespace

chat_counts_request parse_chat_counts(json_fields& x) {
  chat_counts_request res{
    parse_uid(x), {}, x.flag("per_chat"), x.flag("alerting")};
  auto sets = x.objects("sets");
  x.refuse_if(sets.empty() || sets.size() > counted_sets_max,
              "field sets must have 1 to 8 elements");
  for (std::size_t i = 0; i < sets.size() && x.good(); ++i) {
    const auto size = sets[i].members().size();
    x.refuse_if(size > filter_labels_max, "a set has more than 4 labels");
    auto labels = sets[i].as_names();
    labels.resize(size); // It lacks the blank ones, which are no labels.
    res.sets.push_back(checked_label_list(x, std::move(labels)));
  }
  return res;
}

json_response answer_chat_counts(http_call& call, chat_counts_request request) {
  constexpr auto at_once = fetch_labels::channels_max;
  tab_counter tabs{request};
  channel_key passed;
  auto more = true;
  for (std::size_t n = 0; more && n < counted_chats_max; n += at_once) {
    call.renew_deadline();
    auto some = co_await read_conversations(
      call, request.uid, command::conversation_kind::chat, passed, at_once);
    if (!some)
      co_return unavailable_for(some.error());
    more = some->size() == at_once;
    if (more)
      passed = some->back().channel;
    const auto done
      = co_await count_some_chats(call, request, *std::move(some), tabs);
    if (!done)
      co_return unavailable_for(done.error());
  }
  json_object res;
  tabs.write(res);
  if (more)
    res.number("incomplete", 1);
  co_return res.end();
}

} // namespace jindou::actors::http
