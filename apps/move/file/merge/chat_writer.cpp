#include "apps/move/file/merge/chat_writer.hpp"

#include "apps/move/file/merge/group_changes.hpp"
#include "messages/basics/channel_id.hpp"

namespace jindou::moving {

namespace {

/// Returns the members that the chat should have.
listed_members wanted_members(import_run& run, const chat_plan& x) {
  auto res = members_of(run.stage, x.channel);
  if (!res.is_whole && x.channel.has_member_count)
    run.log.note_about("the file lists only some members of {}, so this run "
                       "removes none",
                       owner_of_chat(x).name);
  run.tally.leave_out("members whom the node has erased",
                      std::erase_if(res.all, [&run](const auto& one) {
                        return run.is_erased(one.uid);
                      }));
  if (!x.channel.is_closed)
    return res;
  run.tally.leave_out("members of disabled or deleted channels, so that nobody "
                      "reads these",
                      res.all.size());
  return {{}, true};
}

/// Without a record, nobody knows whether such a user was removed in Stream,
/// and must not read what came afterwards.
bool has_unlisted_member(const listed_members& wanted,
                         const channel_on_node& found) {
  return wanted.is_whole
         && std::ranges::any_of(uids_in(field(found.lists, "subscribers")),
                                [&](const auto& uid) {
                                  return !std::ranges::binary_search(
                                    wanted.all, uid, {}, &staged_member::uid);
                                });
}

/// Returns why the run must leave a chat alone, or "".
std::string_view objection_to_chat(import_run& run, const chat_plan& x,
                                   const listed_members& wanted,
                                   const channel_on_node& found) {
  const auto claimed = run.record.find(fact_key({x.channel.source, "target"}));
  if (claimed && claimed->in_file != hash_of_value(x.target.id))
    return "the last run made another chat of it, because it had other members";
  if (!x.is_group() && x.channel.is_closed)
    return "it is disabled or deleted, and a one-to-one chat on the node is "
           "always readable";
  if (!x.is_group())
    return wanted.all.size() < 2 ? "the node has erased one of its users" : "";
  if (number_in(found.profile, "generation") != 0
      || number_in(found.lists, "disband") != 0)
    return "the node has erased or disbanded it";
  if (!x.may_change && (x.stored != 0 || x.channel.is_closed)
      && has_unlisted_member(wanted, found))
    return "it has members on the node whom the file lacks, and --work-dir has "
           "no record of its import. Remove them, and run the import again";
  return {};
}

/// Returns false if the run leaves the chat alone.
bool admit_chat(import_run& run, chat_plan& x, const listed_members& wanted,
                const channel_on_node& found) {
  const auto is_claimed = run.ledger.is_claimed(x.channel.source);
  x.stored = found.last_seq;
  x.is_frozen_in_node = number_in(found.lists, "frozen") != 0;
  x.may_change
    = is_claimed
      || (x.stored == 0
          && (!x.is_group() || number_in(found.lists, "exists") == 0));
  if (x.channel.is_deleted && !is_claimed)
    return false;
  const auto owner = owner_of_chat(x);
  if (const auto why = objection_to_chat(run, x, wanted, found); !why.empty()) {
    run.log.note("this run leaves out " + owner.name + ": " + std::string{why});
    run.tally.leave_out("chats that a note names");
    run.tally.leave_out("messages of chats that a note names", x.messages);
    return false;
  }
  if (!x.may_change) {
    note_unrecorded(run, owner);
    return true;
  }
  run.ledger.claim(owner.key);
  run.ledger.note_written(
    {{}, {fact_key({owner.key, "target"}), hash_of_value(x.target.id)}});
  return true;
}

void admit_pair(import_run& run, const chat_plan& x,
                const listed_members& wanted) {
  const auto& of = x.channel;
  run.tally.keep("one-to-one chats");
  if (!of.name.empty() || !of.logo.empty() || of.is_frozen || of.is_public
      || std::ranges::any_of(wanted.all, &staged_member::is_banned))
    run.tally.leave_out(
      "names, pictures, freezes and bans of one-to-one chats");
  for (const auto& one : wanted.all)
    run.stage.mark(member_mark_key(x, one.uid), stage_mark::is_member);
}

/// A new message ends the archive, so this must be read before the messages.
void mark_archived(import_run& run, const chat_plan& x,
                   const listed_members& wanted) {
  for (const auto& one : wanted.all) {
    if (!one.is_archived || x.stored == 0)
      continue;
    const auto found = run.node.ask(
      "/conversation/page",
      {{"uid", one.uid},
       {"filter", "archived"},
       {"channels", json::array({json_of(x.named_by(one.uid))})}});
    if (!field(found, "conversations").empty())
      run.stage.mark(member_mark_key(x, one.uid), stage_mark::is_archived);
  }
}

void write_some_chats(import_run& run, std::span<chat_plan> all) {
  std::vector<channel_key> keys;
  for (const auto& x : all)
    keys.push_back(x.target);
  const auto found = read_channels(run, keys);
  std::vector<profile_wish> profiles;
  for (std::size_t i = 0; i < all.size() && !run.log.stopped(); ++i) {
    auto& x = all[i];
    const auto wanted = wanted_members(run, x);
    x.is_skipped = !admit_chat(run, x, wanted, found[i]);
    if (x.is_skipped)
      continue;
    mark_archived(run, x, wanted);
    if (!x.is_group()) {
      admit_pair(run, x, wanted);
      continue;
    }
    const auto owner = owner_of_chat(x);
    run.node.send(owner.name, changes_of_group(run, x, wanted, found[i]));
    profiles.push_back(
      {owner, x.target, found[i].profile, x.channel.name, x.channel.logo});
  }
  run.node.wait();
  write_profiles(run, profiles);
}

} // namespace

void write_chats(import_run& run, std::vector<chat_plan>& chats) {
  std::uint64_t done = 0;
  in_reading_batches(chats, [&](std::span<chat_plan> some) {
    write_some_chats(run, some);
    run.progress("chats", done += some.size(), chats.size());
  });
  run.node.wait();
  std::erase_if(chats, [](const auto& x) { return x.is_skipped; });
}

void finish_chats(import_run& run, const std::vector<chat_plan>& chats) {
  for (const auto& x : chats) {
    const auto owner = owner_of_chat(x);
    const auto is_frozen = x.channel.is_frozen && x.is_group();
    if (const auto effect = run.ledger.decide(
          owner, {fact_key({owner.key, "frozen"}), "frozen groups",
                  "groups that are no longer frozen", value_of_flag(is_frozen),
                  value_of_flag(x.is_frozen_in_node)}))
      run.node.send(owner.name,
                    {{"/channel/set",
                      x.body().number("frozen", is_frozen ? 1 : 0).end(),
                      {*effect}}});
    if (x.fits_file && !run.log.stopped())
      run.ledger.claim(owner.key);
  }
  run.node.wait();
}

} // namespace jindou::moving
