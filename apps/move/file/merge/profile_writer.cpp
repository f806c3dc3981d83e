#include "apps/move/file/merge/profile_writer.hpp"

#include "messages/basics/channel_id.hpp"
#include "messages/chat/files/file_keys.hpp"
#include "messages/chat/groups/tables/social_tables.hpp"
#include "messages/chat/users/profile_row.hpp"

#include <deque>
#include <map>

namespace jindou::moving {

namespace {

struct logo_change {
  const profile_wish& wish;
  write_effect effect;
  file_copy file;
};

void write_name(import_run& run, const profile_wish& x) {
  if (x.name.empty() && !x.is_deleted)
    return;
  if (const auto effect = run.ledger.decide(
        x.owner, {fact_key({x.owner.key, "name"}), "names", "removed names",
                  x.name, text_in(x.on_node, "name")}))
    run.node.send(x.owner.name,
                  {{"/channel/profile",
                    body_about(x.channel).text("name", x.name).end(),
                    {*effect},
                    true}});
}

/// A copy has another value than a link, so a later run can still make it.
std::optional<write_effect> decide_logo(import_run& run,
                                        const profile_wish& x) {
  if (x.logo.empty() && !x.is_deleted)
    return std::nullopt;
  const auto key = fact_key({x.owner.key, "logo"});
  const auto as_copy = "copy of " + lasting_part_of(x.logo);
  const auto is_copy = run.files.may_copy(x.logo)
                       || run.record.find(key).value_or(fact{}).in_file
                            == hash_of_value(as_copy);
  if (!is_copy)
    run.files.count_link(x.logo);
  return run.ledger.decide(
    x.owner, {key, is_copy ? "copied pictures" : "addresses of pictures",
              "removed pictures", is_copy ? as_copy : x.logo,
              text_in(x.on_node, "logo")});
}

void write_logo(import_run& run, logo_change& x) {
  const auto logo = x.file.done ? x.file.done->key : x.wish.logo;
  if (logo.size() > keyed::profile_row::logo_bytes_max)
    return run.tally.leave_out("addresses of pictures above 1024 bytes");
  x.effect.entry.on_node = hash_of_value(logo);
  if (!x.file.done && !logo.empty())
    x.effect = {"addresses of pictures",
                {x.effect.entry.key, hash_of_value(logo), hash_of_value(logo)}};
  run.node.send(x.wish.owner.name,
                {{"/channel/profile",
                  body_about(x.wish.channel).text("logo", logo).end(),
                  {x.effect},
                  true}});
}

} // namespace

std::vector<channel_on_node> read_channels(import_run& run,
                                           std::span<const channel_key> all) {
  std::vector<channel_on_node> res(all.size());
  if (all.empty() || !run.node.is_real())
    return res;
  auto keys = json::array();
  for (const auto& x : all)
    keys.push_back(json_of(x));
  auto state
    = run.node.ask("/import/state", {{"channels", keys}, {"histories", keys}});
  // It leaves out the one-to-one chats, which have no profile.
  auto described = run.node.ask("/channel/get", {{"channels", keys}});
  std::map<channel_key, json> profiles;
  for (auto& x : described["channels"])
    profiles[channel_in(x)].swap(x);
  for (std::size_t i = 0; i < all.size(); ++i) {
    res[i].profile = std::move(profiles[all[i]]);
    res[i].lists = std::move(state["channels"][i]);
    res[i].last_seq = number_in(state["histories"][i], "message_seq");
  }
  return res;
}

void write_profiles(import_run& run, std::span<const profile_wish> all) {
  std::deque<logo_change> changes;
  std::vector<file_copy*> copies;
  for (const auto& x : all) {
    write_name(run, x);
    const auto effect = decide_logo(run, x);
    if (!effect)
      continue;
    changes.push_back(
      {x, *effect, {x.logo, files_channel_of(x.channel), x.owner.name}});
    if (run.files.may_copy(x.logo))
      copies.push_back(&changes.back().file);
  }
  run.files.copy(copies);
  for (auto& x : changes)
    write_logo(run, x);
}

void note_unrecorded(import_run& run, const fact_owner& x) {
  run.log.note_about("the node already has {}, and --work-dir has no record of "
                     "its import. So this run changes nothing that exists "
                     "there",
                     x.name);
}

} // namespace jindou::moving
