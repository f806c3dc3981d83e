#include "actors/chat/files/inspection/file_tables.hpp"

#include "actors/inspection/actor_name.hpp"
#include "actors/inspection/commands/cluster/member_commands.hpp"
#include "actors/inspection/stored/stored_reads.hpp"
#include "messages/chat/files/file_keys.hpp"

#include <algorithm>
#include <array>
#include <chrono>
#include <utility>

namespace jindou::actors::inspection {

namespace {

// The names follow the order of their enumerations.
constexpr std::array holder_kind_names{"chat", "user_profile",
                                       "channel_profile", "report"};
constexpr std::array hold_phase_names{"unsent", "used",   "released",
                                      "dead",   "barred", "deleted"};
constexpr std::array hold_revocation_names{"no", "yes", "erased"};
constexpr std::array file_store_names{"none", "disk", "bucket"};
constexpr std::array deletion_state_names{"on", "no_delete_url", "paused",
                                          "paused_after_restore"};

template <class Names, class Enum>
std::string file_word(const Names& all, Enum x) {
  return all.at(static_cast<std::size_t>(x));
}

std::uint64_t file_wait_ms(std::chrono::nanoseconds x) {
  return static_cast<std::uint64_t>(x / std::chrono::milliseconds{1});
}

struct file_state {
  const char* name;
  const char* note;
};

constexpr file_state unmanaged_file{
  "unmanaged",
  "This key is from an old store. The node does not know whether the "
  "file exists or who uses it, and never deletes it by itself. The readers of "
  "its chat, and of the chats to which it was forwarded, always get an "
  "address. After the erasure of its uploader, `files erase UID` deletes it."};

constexpr file_state unheld_file{
  "no_hold",
  "Nothing holds this file, so nobody gets an address. It is deleted, or has "
  "never existed, or was uploaded after the backup that this store was "
  "restored from. In that case, it stays until `files erase UID`, and the back "
  "end can give it to a chat with /file/forward."};

file_state state_of_holds(keyed::hold_phase first, bool is_used) {
  using enum keyed::hold_phase;
  if (is_used)
    return {"used", "The file stays while a hold has a use or is permanent."};
  if (first == unsent)
    return {"unsent", "The file waits for its message. Without one, it is "
                      "deleted after `until`."};
  if (first == released)
    return {"released",
            "Nobody gets an address. The file is deleted after `until`."};
  if (first == dead)
    return {"deleting", "The file waits for its deletion. See `files`."};
  return {"deleted", "The file is deleted."};
}

file_state state_in_store(const stored_file& found, const held_file& x) {
  if (found.differs_from(x.size))
    return {"damaged", "The stored file does not have its announced size. An "
                       "operator can restore it from a backup."};
  if (found.exists)
    return {"yes", nullptr};
  if (x.is_used)
    return {"missing", "The file is in use, but it is not stored. An operator "
                       "can restore it from a backup, if its upload arrived."};
  return {"no", x.is_live ? "The file is not stored. Its upload may never "
                            "have arrived."
                          : nullptr};
}

} // namespace

hold_table::hold_table(std::string key, const option_values& options)
    : key_(std::move(key)),
      delay_ms_(file_wait_ms(delete_delay_of(options))),
      erasure_delay_ms_(file_wait_ms(erasure_delay_of(options))),
      unsent_ms_(file_wait_ms(options.files.unsent_age)) {
  res_.columns = {{"holder"},
                  {"channel"},
                  {"phase"},
                  {"uses", kind::number},
                  {"permanent"},
                  {"revoked"},
                  {"since", kind::time},
                  {"until", kind::time},
                  {"group", kind::number},
                  {"id"}};
}

std::uint64_t hold_table::end_of(const file_hold& x) const {
  if (x.phase == keyed::hold_phase::unsent)
    return x.waits_from + unsent_ms_ + delay_ms_;
  if (x.phase != keyed::hold_phase::released)
    return 0;
  return x.revoked == keyed::revocation::erased ? x.changed + erasure_delay_ms_
                                                : x.waits_from + delay_ms_;
}

void hold_table::add(const file_hold& x) {
  if (x.id.key != key_)
    return;
  phase_ = std::min(phase_, x.phase);
  is_used_ = is_used_ || x.phase == keyed::hold_phase::used;
  file_.add(x);
  until_ = std::max(until_, end_of(x));
  if (++res_.total > rows_max)
    return;
  res_.rows.push_back({file_word(holder_kind_names, x.id.holder.kind),
                       x.chat.id.empty() ? "" : spell(x.chat),
                       file_word(hold_phase_names, x.phase),
                       std::to_string(x.uses), yes_or_no(x.is_permanent),
                       file_word(hold_revocation_names, x.revoked),
                       std::to_string(x.changed), unless_zero(end_of(x)),
                       std::to_string(x.group), x.id.holder.id});
}

table hold_table::end(const result<stored_file, std::string>& found) && {
  auto state = state_of_holds(phase_, is_used_);
  if (res_.total == 0)
    state = is_managed_key(key_) ? unheld_file : unmanaged_file;
  res_.facts = {{"key", key_},
                {"state", state.name},
                {"size", unless_zero(file_.size), kind::bytes},
                {"until", unless_zero(is_used_ ? 0 : until_), kind::time}};
  res_.notes = {state.note};
  const auto stored
    = found ? state_in_store(*found, file_) : file_state{"unknown", nullptr};
  res_.facts.push_back({"stored", stored.name});
  res_.facts.push_back(
    {"stored_size", found && found->size ? std::to_string(*found->size) : "",
     kind::bytes});
  if (stored.note != nullptr)
    res_.notes.emplace_back(stored.note);
  if (!found)
    res_.notes.push_back("Cannot look for the file: " + found.error());
  return std::move(res_);
}

std::string deletion_pause_note(deletion_pause x) {
  switch (x) {
  case deletion_pause::no_delete_url:
    return "The node deletes no files, because files.delete-url is empty.";
  case deletion_pause::by_operator:
    return "The deletion of files is paused until `files resume`.";
  case deletion_pause::after_restore:
    return "The deletion of files is paused, because the store was restored "
           "or copied. Run `files resume` only if no other running service "
           "uses the same files or off-site backups.";
  case deletion_pause::none:
    break;
  }
  return {};
}

table file_store_table(const option_values& options, const file_status& status,
                       deletion_pause pause) {
  const auto store = file_store_of(options.files);
  table res;
  res.facts = {{"store", file_word(file_store_names, store)}};
  if (store == file_store::none) {
    res.notes = {"Files are off: files.dir and files.bucket-url are empty."};
    return res;
  }
  const std::chrono::seconds waited{status.deletion_waited_s.load()};
  res.facts.insert(
    res.facts.end(),
    {{"location", store == file_store::disk ? files_folder_of(options)
                                            : options.files.bucket_url},
     {"files", std::to_string(status.files), kind::number},
     {"size", std::to_string(status.bytes), kind::bytes},
     {"full", yes_or_no(status.is_full)},
     {"deletion", file_word(deletion_state_names, pause)},
     {"delete_delay", digits(delete_delay_of(options)), kind::duration},
     {"waiting", std::to_string(status.waiting_deletions), kind::number},
     {"waited", waited.count() == 0 ? "" : digits(waited), kind::duration}});
  if (store == file_store::disk)
    res.facts.insert(
      res.facts.end(),
      {{"missing", std::to_string(status.missing_files), kind::number},
       {"lost", std::to_string(status.lost_files), kind::number}});
  if (auto note = deletion_pause_note(pause); !note.empty())
    res.notes.push_back(std::move(note));
  return res;
}

std::vector<fact> upload_facts(const keyed::upload_row& last,
                               const option_sections::files& files,
                               std::int64_t now_ms) {
  // Without any limit, the node counts no uploads.
  const auto counts = files.daily_bytes_max + files.daily_uploads_max != 0;
  const auto is_today = std::cmp_equal(
    last.day, std::chrono::milliseconds{now_ms} / std::chrono::days{1});
  const auto used = [&](std::uint64_t x) {
    return counts ? std::to_string(is_today ? x : 0) : "";
  };
  return {{"uploads_today", used(last.uploads), kind::number},
          {"uploads_limit", unless_zero(files.daily_uploads_max), kind::number},
          {"uploaded_today", used(last.bytes), kind::bytes},
          {"uploaded_limit", unless_zero(files.daily_bytes_max), kind::bytes}};
}

} // namespace jindou::actors::inspection
