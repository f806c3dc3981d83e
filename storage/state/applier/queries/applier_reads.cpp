#include "storage/state/applier/queries/applier_reads.hpp"

#include "messages/basics/assert.hpp"
#include "messages/basics/channel_id.hpp"
#include "messages/chat/users/kept_ban.hpp"
#include "storage/chat/conversations/badge_pages.hpp"
#include "storage/chat/conversations/catch_up_reads.hpp"
#include "storage/chat/conversations/chat_candidates.hpp"
#include "storage/chat/conversations/listed_chats.hpp"
#include "storage/chat/conversations/mention_reads.hpp"
#include "storage/chat/conversations/settings_reads.hpp"
#include "storage/chat/files/file_reads.hpp"
#include "storage/chat/groups/group_reads.hpp"
#include "storage/chat/groups/rules/watcher_chats.hpp"
#include "storage/chat/groups/sanction_reads.hpp"
#include "storage/chat/groups/social_reads.hpp"
#include "storage/chat/history/message_lookup.hpp"
#include "storage/chat/history/retry_reads.hpp"
#include "storage/chat/history/revision_reads.hpp"
#include "storage/chat/invites/invite_reads.hpp"
#include "storage/chat/marks/mark_reads.hpp"
#include "storage/chat/marks/marked_chats.hpp"
#include "storage/chat/polls/poll_rules.hpp"
#include "storage/chat/presence/presence_reads.hpp"
#include "storage/chat/push/push_reads.hpp"
#include "storage/chat/push/push_views.hpp"
#include "storage/chat/reactions/reaction_news.hpp"
#include "storage/chat/reactions/reaction_reads.hpp"
#include "storage/chat/reminders/reminder_reads.hpp"
#include "storage/chat/reports/report_reads.hpp"
#include "storage/chat/streams/answers.hpp"
#include "storage/chat/streams/stream_origins.hpp"
#include "storage/chat/threads/quote_rules.hpp"
#include "storage/chat/threads/thread_reads.hpp"
#include "storage/state/applier/applier_team.hpp"
#include "storage/state/applier/queries/browse_reads.hpp"
#include "storage/state/applier/queries/group_news.hpp"
#include "storage/state/applier/queries/reader_ranges.hpp"
#include "storage/state/reads/state_views.hpp"

#include <algorithm>
#include <memory>
#include <type_traits>
#include <utility>

namespace jindou::storage {

namespace {

template <class Query>
result<std::vector<answer_of<Query>>> view_of(const fetch_each<Query>& what,
                                              state& of) {
  std::vector<answer_of<Query>> res;
  res.reserve(what.queries.size());
  for (const auto& x : what.queries) {
    auto view = storage::view_of(x, of);
    if (view)
      res.push_back(*std::move(view));
    else if (!cached_reads::has_missed()) // The others may lack pages too.
      return view.error();
  }
  return res;
}

/// A new device reads all chats of its user, also those that have been silent
/// for years. Many do that at once after an outage.
bool is_for_full_list(const look_up& x) {
  const auto* news = std::get_if<fetch_chat_news>(&x.what);
  return news != nullptr && news->after.empty();
}

/// True for the queries with which a step of the push notifications, the marks
/// or the notices begins. These services limit their running steps, and merge
/// what waits. So a delay of one query saves all the work that follows it.
bool is_of_background(const look_up& x) {
  const auto is_listed = []<class Fetch>(const Fetch&) {
    return listed_in<Fetch, fetch_push_facts, fetch_mark_facts,
                     fetch_each<fetch_receipt_senders>, fetch_fully_read,
                     fetch_reaction_news>;
  };
  return std::visit(is_listed, x.what);
}

} // namespace

void applier_reads::start() {
  lifetimes_ = message_lifetimes{options_.team->size()};
}

template <class Fetch>
void applier_reads::answer_fetch(const Fetch& what, data_owner owner) {
  respond(what, replicas_.read(owner, [&](replica_store& in) {
    if constexpr (requires { what.queries; }) {
      const auto held = replicas_.hold();
      return view_of(what, in);
    } else {
      return view_of(what, in);
    }
  }));
}

template <class Fetch>
void applier_reads::answer_for_pushes(const Fetch& what) {
  const listing_rules rules{begin_step(), is_since_join(*options_.config)};
  auto view = [&] {
    if constexpr (std::is_same_v<Fetch, fetch_badge_page>)
      return push_view_of(what, replicas_, rules,
                          options_.team->replicas.changes);
    else
      return push_view_of(what, replicas_, rules);
  }();
  if (lifetimes_.exhausted())
    return queries_.repeat_later();
  respond(what, std::move(view));
}

// -- requests that depend on the lifetimes of messages ------------------------

message_lifetimes* applier_reads::begin_step() {
  const auto replacements = options_.team->replicas.replacements.load();
  if (std::exchange(replacements_, replacements) != replacements)
    lifetimes_.clear();
  lifetimes_.begin_step(options_.now(), options_.config->retention.expire_on);
  return &lifetimes_;
}

void applier_reads::on_fetch_reaction_news(const fetch_reaction_news& what) {
  auto view = reaction_news_of(what, replicas_, begin_step());
  if (lifetimes_.exhausted())
    return queries_.repeat_later();
  respond(what, std::move(view));
}

template <class Fetch>
void applier_reads::answer_in_steps(const Fetch& what) {
  auto* lifetimes = begin_step();
  auto view = replicas_.read(owner_of(what), [&](replica_store& in) {
    return view_of(what, in, lifetimes);
  });
  if (lifetimes_.exhausted())
    return queries_.repeat_later();
  respond(what, std::move(view));
}

template <class Verdict, class Fetch>
void applier_reads::check_messages(const Fetch& what) {
  auto* lifetimes = begin_step();
  auto res = replicas_.each(what.messages, [&](const auto& x) -> Verdict {
    const auto readable
      = replicas_.read(data_owner::channel(x.channel), [&](replica_store& in) {
          return view_of(x, in, lifetimes);
        });
    return readable ? *readable : Verdict{};
  });
  if (lifetimes_.exhausted())
    return queries_.repeat_later();
  respond(what, std::move(res));
}

// -- other requests for the state ---------------------------------------------

/// Begins with the group of `what.channel`, and skips corrupt groups.
void applier_reads::on_fetch_origins(const fetch_stream_origins& what) {
  std::vector<stream_origin> res;
  const auto first = owner_of(what).group_in(*options_.groups);
  for (group_id n = 0; n < replicas_.groups(); ++n) {
    auto row = replicas_.read(
      data_owner::group((first + n) % replicas_.groups()),
      [&](state& in) { return stream_origin_of(in, what.client_msg_no); });
    if (!row)
      continue;
    if (auto& x = *row) {
      res.push_back(*std::move(x));
      if (res.back().channel == what.channel)
        break;
    }
  }
  respond(what, std::move(res));
}

void applier_reads::on_fetch_access(const fetch_access& what) {
  const auto held = replicas_.hold();
  auto res = replicas_.each(what.channels,
                            [&](const auto& x) { return access_to(x, what); });
  if (replicas_.dead())
    return respond(what, errc::disk_failed);
  respond(what, std::move(res));
}

errc applier_reads::access_to(const channel_key& channel,
                              const fetch_access& by) {
  reader_facts facts;
  if (needs_reader_facts(channel, by.uid)) {
    auto base = without_command_suffix(channel.id);
    auto found = replicas_.read(owner_of_subscribers(channel), [&](state& in) {
      return reader_facts_of(by, channel.type, base, in);
    });
    if (!found)
      return found.error();
    facts = *found;
  }
  return may_read(channel, by.uid, facts) ? errc::none : errc::not_subscribed;
}

jindou::result<std::vector<named_value>>
applier_reads::named_values_of(const fetch_named_values& what) {
  std::vector<group_id> groups;
  for (group_id i = 1; what.group == 0 && i < replicas_.groups(); ++i)
    groups.push_back(i);
  if (what.group != 0)
    groups.push_back(what.group);
  const auto held = replicas_.hold();
  auto found = replicas_.each(groups, [&](group_id group) {
    return replicas_.read(data_owner::group(group), [&](state& in) {
      return control_values_with(in.rows(), what.prefix);
    });
  });
  std::vector<named_value> res;
  for (std::size_t i = 0; i < found.size(); ++i) {
    const auto group = groups[i];
    if (found[i])
      for (auto& [name, value] : *found[i])
        res.push_back({group, name, std::move(value)});
    else if (what.group != 0
             || (replicas_.has(group) && !replicas_.broken(group)))
      return found[i].error();
  }
  return res;
}

void applier_reads::on_start_checkpoint(const start_checkpoint& what) {
  const auto applied
    = replicas_.read(owner_of(what), [](state& in) -> result<std::uint64_t> {
        return in.mark().applied;
      });
  if (applied)
    checkpoints_.final_state_checkpoint(what.group);
  respond(what, applied);
}

static result<std::uint32_t> kept_bans_in(state& in, std::string_view uid) {
  std::uint32_t res = 0;
  for (const auto flag : kept_ban_flags) {
    const auto kept = in.rows().has<control_row>(kept_ban_name(uid, flag));
    if (!kept)
      return kept.error();
    res |= *kept ? flag : 0;
  }
  return res;
}

/// The record of (uid, person) may lie in another group than the user. An
/// erasure stores the kept ban before it clears the flag, so the flag is read
/// first.
jindou::result<user_view> applier_reads::user_view_of(const fetch_user& what) {
  // Every call of the client API makes these lookups.
  const auto held = replicas_.hold();
  auto view
    = replicas_.read(data_owner::user(what.uid),
                     [&](replica_store& in) { return view_of(what, in); });
  if (!view)
    return view;
  const channel_key key{channel_type::person, what.uid};
  const auto has_record
    = replicas_.read(data_owner::channel(key), [&](state& in) -> result<bool> {
        const auto record = in.channels().find(key.type, key.id);
        if (!record)
          return record.error();
        const auto found = *record != nullptr;
        if (found)
          view->channel_flags = (*record)->row.flags;
        const auto done = what.with_revocation ? add_last_claims(in, key, *view)
                                               : result<void>{};
        return done ? result<bool>{found} : done.error();
      });
  // A ban creates the record, and an erasure leaves it. So users without one
  // need no further lookup.
  if (!has_record || !*has_record)
    return has_record ? std::move(view) : has_record.error();
  const auto kept = replicas_.read(data_owner::user(what.uid), [&](state& in) {
    return kept_bans_in(in, what.uid);
  });
  if (!kept)
    return kept.error();
  view->channel_flags |= *kept;
  return view;
}

void applier_reads::on_fetch_user(const fetch_user_ptr& x) {
  queries_.run_urgent([this, x] { respond(*x, user_view_of(*x)); });
}

void applier_reads::on_fetch_channel(const fetch_channel_ptr& x) {
  queries_.run_urgent([this, x] { answer_fetch(*x, owner_of(*x)); });
}

void applier_reads::on_fetch_person(const fetch_person_ptr& x) {
  queries_.run_urgent([this, x] { answer_fetch(*x, owner_of(*x)); });
}

void applier_reads::on_fetch_unopened(const fetch_unopened_ptr& x) {
  queries_.run_urgent(
    [this, x] { answer_fetch(*x, data_owner::user(x->uids.front())); });
}

/// The first three change their request or the state, so no read is repeated.
void applier_reads::on_look_up(const look_up_ptr& x) {
  if (auto* page = std::get_if<log_page_request>(&x->what))
    on_log_page({x, page});
  else if (auto* entries = std::get_if<fetch_entries>(&x->what))
    on_fetch_entries({x, entries});
  else if (const auto* checkpoint = std::get_if<start_checkpoint>(&x->what))
    on_start_checkpoint(*checkpoint);
  else if (auto* user = std::get_if<fetch_user>(&x->what))
    on_fetch_user({x, user});
  else if (is_of_background(*x))
    queries_.run_in_background([this, x] { read_any(x); });
  else if (is_for_full_list(*x))
    queries_.run_cold([this, x] { read_any(x); });
  else
    queries_.run([this, x] { read_any(x); });
}

/// A query that is not listed here is answered by the replica of its owner.
void applier_reads::read_any(const look_up_ptr& x) {
  auto answer = [this, &x]<class Fetch>(Fetch& what) {
    if constexpr (listed_in<Fetch, log_page_request, fetch_entries,
                            start_checkpoint, fetch_user>)
      JINDOU_ASSERT(false);
    else if constexpr (std::is_same_v<Fetch, history_request>)
      read_history({x, &what});
    else if constexpr (listed_in<Fetch, fetch_ends, fetch_listed_chats,
                                 fetch_chat_candidates>)
      on_fetch_chats(what);
    else if constexpr (std::is_same_v<Fetch, fetch_stream_origins>)
      on_fetch_origins(what);
    else if constexpr (listed_in<Fetch, fetch_readable, fetch_retries>)
      check_messages<typename answer_of<Fetch>::value_type>(what);
    else if constexpr (std::is_same_v<Fetch, fetch_access>)
      on_fetch_access(what);
    else if constexpr (requires { news_of(what, replicas_); })
      respond(what, news_of(what, replicas_));
    else if constexpr (requires { marks_of(what, replicas_); })
      respond(what, marks_of(what, replicas_));
    else if constexpr (std::is_same_v<Fetch, fetch_reader_ranges>)
      respond(what, reader_ranges_of(what, replicas_));
    else if constexpr (std::is_same_v<Fetch, fetch_presence>)
      respond(what, presence_facts_of(what, replicas_));
    else if constexpr (listed_in<Fetch, fetch_push_facts, fetch_badge_page>)
      answer_for_pushes(what);
    else if constexpr (std::is_same_v<Fetch, fetch_reaction_news>)
      on_fetch_reaction_news(what);
    else if constexpr (std::is_same_v<Fetch, fetch_named_values>)
      respond(what, named_values_of(what));
    else if constexpr (std::is_same_v<Fetch, browse>)
      respond(what, browse_replicas(what, replicas_));
    else if constexpr (requires(replica_store& in) {
                         view_of(what, in, &lifetimes_);
                       })
      answer_in_steps(what);
    else
      answer_fetch(what, owner_of(what));
  };
  std::visit(answer, x->what);
}

void applier_reads::on_fetch_chats(const fetch_listed_chats& what) {
  auto res = listed_chats_of(what, replicas_, begin_step());
  if (lifetimes_.exhausted())
    return queries_.repeat_later();
  if (replicas_.dead())
    return respond(what, errc::disk_failed);
  respond(what, std::move(res));
}

void applier_reads::on_fetch_chats(const fetch_chat_candidates& what) {
  const auto held = replicas_.hold();
  respond(what, replicas_.read(owner_of(what), [&](state& in) {
    return candidates_of(what, in, options_.team->replicas.changes,
                         *options_.groups);
  }));
}

/// A damaged group costs its channels, not the answer.
void applier_reads::on_fetch_chats(const fetch_ends& what) {
  auto* lifetimes = begin_step();
  auto res = replicas_.each(what.channels, [&](const channel_key& key) {
    const auto found = replicas_.read(data_owner::channel(key), [&](state& in) {
      return end_of(key, in, lifetimes, what.ids);
    });
    return found ? *found : channel_end{};
  });
  if (lifetimes_.exhausted())
    return queries_.repeat_later();
  if (replicas_.dead())
    return respond(what, errc::disk_failed);
  respond(what, std::move(res));
}

} // namespace jindou::storage
