#include "storage/chat/presence/presence_reads.hpp"

#include "messages/basics/channel_id.hpp"
#include "messages/basics/try.hpp"
#include "messages/chat/groups/tables/social_tables.hpp"
#include "messages/chat/presence/last_seen_row.hpp"
#include "messages/chat/users/erasure_job.hpp"
#include "storage/chat/marks/mark_reads.hpp"
#include "storage/state/formats/rows.hpp"
#include "storage/state/reads/table_reads.hpp"

#include <string>

namespace jindou::storage {

namespace {

result<void> add_facts_of_chat(const presence_question& x, state& of,
                               presence_facts& to) {
  TRY(found, of.channels().find(x.channel.type, x.channel.id));
  if (found == nullptr || is_command_channel(x.channel.id))
    return {};
  TRY(watcher, is_reader(of, x.channel, found, x.watcher));
  TRY(user, takes_part(of, x.channel, found, x.uid));
  TRY(sent, of.channels().last_of(*found, x.uid));
  to.watcher_may_read = watcher;
  to.user_may_read = user;
  to.has_written = sent.exact && sent.seq != 0;
  return {};
}

result<void> add_privacy_settings(const presence_question& x, state& of,
                                  presence_facts& to) {
  constexpr auto deny = command::list::deny;
  const channel_key user{channel_type::person, x.uid};
  TRY(profile, of.rows().find<keyed::profile_row>(user));
  to.hidden = profile && profile->hide_presence;
  TRY(lists, of.channels().find(user.type, user.id));
  if (lists == nullptr
      || lists->row.counts[static_cast<std::size_t>(deny)] == 0)
    return {};
  TRY(denied, of.rows().has<member_row>(lists->row.chan_no, deny, x.watcher));
  to.denied = denied;
  return {};
}

result<void> add_presence_times(const presence_question& x, state& of,
                                presence_facts& to) {
  TRY(seen, of.rows().find<keyed::last_seen_row>(x.uid));
  to.offline_s = seen ? seen->offline_s : 0;
  TRY(running, has_running_erasure(of.rows(), x.uid));
  TRY(finished, control_value(of.rows(), std::string{finished_erasure_prefix}
                                           + erasure_key(x.uid)));
  if (running)
    to.erased_s = INT64_MAX;
  else if (finished)
    to.erased_s = static_cast<std::int64_t>(
      finished_erasure_in(*finished).finished / 1'000);
  return {};
}

presence_facts facts_for(const presence_question& x,
                         served_replicas& replicas) {
  presence_facts res;
  const auto add_from = [&](data_owner owner, auto* add) {
    if (res.error == errc::none)
      res.error
        = replicas.try_read(owner, [&](state& of) { return add(x, of, res); });
  };
  add_from(data_owner::channel(channel_type::person, x.uid),
           add_privacy_settings);
  if (!x.watcher.empty())
    add_from(data_owner::channel(x.channel), add_facts_of_chat);
  if (x.with_times)
    add_from(data_owner::user(x.uid), add_presence_times);
  return res;
}

} // namespace

jindou::result<std::vector<presence_facts>>
presence_facts_of(const fetch_presence& what, served_replicas& replicas) {
  const auto held = replicas.hold();
  auto res = replicas.each(
    what.questions, [&](const auto& x) { return facts_for(x, replicas); });
  if (replicas.dead())
    return errc::disk_failed;
  return res;
}

} // namespace jindou::storage
