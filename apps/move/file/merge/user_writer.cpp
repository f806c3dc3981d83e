#include "apps/move/file/merge/user_writer.hpp"

#include "apps/move/file/merge/profile_writer.hpp"
#include "messages/basics/channel_id.hpp"

namespace jindou::moving {

namespace {

/// The node forgets an erasure after some thousand others, so the record keeps
/// it too.
void drop_erased_users(import_run& run, std::vector<staged_user>& all) {
  auto uids = json::array();
  for (const auto& x : all)
    uids.push_back(x.id);
  const auto state = run.node.ask("/import/state", {{"uids", uids}});
  const auto erased = uids_in(field(state, "erased_uids"));
  for (const auto& x : all) {
    const auto key = fact_key({"erased", x.id});
    if (!erased.contains(x.id) && !run.record.find(key))
      continue;
    run.ledger.note_written({{}, {key}});
    run.stage.mark(stage_key(stage_kind::user, {x.id}), stage_mark::is_erased);
    run.tally.leave_out("users whom the node has erased");
  }
  std::erase_if(all, [&run](const auto& x) { return run.is_erased(x.id); });
}

bool is_user_on_node(const channel_on_node& x) {
  return number_in(x.lists, "exists") != 0 || x.lists.contains("denylist")
         || !text_in(x.profile, "name").empty()
         || !text_in(x.profile, "logo").empty();
}

class user_changes {
public:
  user_changes(import_run& run, const profile_wish& of) : run_(run), of_(of) {
    // nop
  }

  void add_flags(const staged_user& x, const channel_on_node& found) {
    add_flag("/channel/flags", "ban", body_about(of_.channel),
             {0, "bans", "ended bans", value_of_flag(x.is_banned),
              value_of_flag(number_in(found.lists, "ban") != 0)});
    if (x.has_invisible)
      add_flag("/channel/profile", "hide_presence", body_about(of_.channel),
               {0, "invisible users", "users who are visible again",
                value_of_flag(x.is_invisible),
                value_of_flag(number_in(found.profile, "hide_presence") != 0)});
    if (x.has_read_marks)
      add_flag("/user/privacy", "hide_read_marks",
               wire::json_object{}.text("uid", x.id),
               {0, "users with hidden read marks",
                "users whose read marks show again",
                value_of_flag(x.hides_read_marks)});
  }

  void add_blocks(const staged_user& x, const uid_set& on_node) {
    auto all = on_node;
    all.insert(x.blocked.begin(), x.blocked.end());
    uid_changes added;
    uid_changes removed;
    for (const auto& uid : all) {
      const auto is_blocked = std::ranges::binary_search(x.blocked, uid);
      if (run_.is_erased(uid))
        continue;
      if (const auto effect = run_.ledger.decide(
            of_.owner,
            {fact_key({of_.owner.key, "block", uid}), "blocks", "ended blocks",
             value_of_flag(is_blocked), value_of_flag(on_node.contains(uid))}))
        (is_blocked ? added : removed).add(uid, *effect);
    }
    added.add_requests(requests, "/channel/blacklist_add", of_.channel, "uids");
    removed.add_requests(requests, "/channel/blacklist_remove", of_.channel,
                         "uids");
  }

  node_requests requests;

private:
  void add_flag(const char* path, const char* name, wire::json_object body,
                fact_wish x) {
    x.key = fact_key({of_.owner.key, name});
    if (const auto effect = run_.ledger.decide(of_.owner, x))
      requests.push_back(
        {path, body.number(name, x.in_file.empty() ? 0 : 1).end(), {*effect}});
  }

  import_run& run_;
  const profile_wish& of_;
};

void write_some_users(import_run& run, std::vector<staged_user> all) {
  drop_erased_users(run, all);
  std::vector<channel_key> keys;
  keys.reserve(all.size());
  for (const auto& x : all)
    keys.push_back({channel_type::person, x.id});
  const auto found = read_channels(run, keys);
  if (run.log.stopped())
    return;
  std::vector<profile_wish> profiles;
  for (std::size_t i = 0; i < all.size(); ++i) {
    const auto& x = all[i];
    fact_owner owner{"user " + x.id, "the user " + shortened(x.id)};
    owner.may_change
      = run.ledger.is_claimed(owner.key) || !is_user_on_node(found[i]);
    if (owner.may_change)
      run.ledger.claim(owner.key);
    else
      note_unrecorded(run, owner);
    profiles.push_back(
      {owner, keys[i], found[i].profile, x.name, x.logo, x.is_deleted});
    user_changes changes{run, profiles.back()};
    changes.add_flags(x, found[i]);
    if (x.has_blocked)
      changes.add_blocks(x, uids_in(field(found[i].lists, "denylist")));
    run.node.send(owner.name, std::move(changes.requests));
  }
  write_profiles(run, profiles);
  for (const auto& x : profiles)
    if (!x.owner.may_change)
      run.ledger.claim(x.owner.key);
  run.tally.keep("users", all.size());
}

} // namespace

void write_users(import_run& run) {
  const auto prefix = stage_key(stage_kind::user);
  const auto total = run.stage.count(prefix);
  std::uint64_t done = 0;
  std::vector<staged_user> some;
  each_staged<staged_user>(run.stage, prefix, [&](const staged_user& x) {
    some.push_back(x);
    if (++done == total || some.size() == read_together_max)
      write_some_users(run, std::exchange(some, {}));
    run.progress("users", done, total);
  });
  run.node.wait();
}

} // namespace jindou::moving
