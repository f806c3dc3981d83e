// How the `chain_keeper` finds objects that are lost or damaged.

#include "messages/basics/try.hpp"
#include "storage/backup/offsite/upload/chain_keeper.hpp"
#include "storage/log.hpp"

#include <algorithm>

namespace jindou::storage::offsite {

namespace {

/// It is shorter than the time between two rounds, so that each has an audit.
constexpr std::uint64_t file_audit_interval_ms = 240'000;

/// More files are listed less often, which limits the cost of the requests.
constexpr std::uint64_t files_per_audit_interval = 100'000;

} // namespace

/// A damaged object counts as missing, so the same repair follows.
void chain_keeper::hide_damaged() {
  std::set<std::string> left;
  std::erase_if(objects_, [&](const stored_object& x) {
    return state_.damaged.contains(x.name) && left.insert(x.name).second;
  });
  state_.damaged = std::move(left);
}

void chain_keeper::note_losses(const maintenance_facts& x) {
  state_.lacks_settings
    = !x.settings.empty()
      && std::ranges::count(objects_, x.settings, &stored_object::name) == 0;
  if (state_.lacks_settings)
    state_.damage = "the copy of the secrets has disappeared";
  std::set<std::uint64_t> bases;
  if (span_ != nullptr)
    for (const auto& y : span_->bases)
      bases.insert(y.head().base);
  if (span_ == nullptr && state_.has_base) {
    state_.loss = "objects of the off-site copy have disappeared";
  } else if (!std::ranges::includes(bases, known_bases_)) {
    state_.damage = "a base or a part of the log has disappeared";
    state_.needs_base = true;
  }
  known_bases_ = std::move(bases);
}

result<void> chain_keeper::audit_files(const maintenance_facts& x) {
  const auto interval_ms
    = file_audit_interval_ms
      * (1 + (files_.stored_files() / files_per_audit_interval));
  if (!state_.has_files
      || (!state_.lacks_files && !has_passed(interval_ms, audited_ms_)))
    return {};
  const auto folders = [&x](std::uint64_t segment) {
    auto res = x.file_folders;
    if (x.log_folder)
      res.push_back(x.log_folder->files_folder(segment));
    return res;
  };
  auto done = files_.run(archive_, {*span_, x.tip, x.files_waiting, folders,
                                    [this] { return step(); }});
  if (const auto count = files_.take_losses(); count > 0) {
    state_.damage = std::to_string(count) + " files were missing or damaged";
    state_.lacks_files = true;
  }
  if (done) {
    audited_ms_ = listed_ms_;
    state_.lacks_files = false;
  }
  return done;
}

/// A proxy can also return wrong bytes. So a damaged object stays until the
/// node has read its replacement.
result<void> chain_keeper::read_back(const maintenance_facts& x) {
  if (!state_.is_sound())
    return {};
  if (may_delete(x))
    for (const auto& name : state_.damaged)
      TRY(archive_.remove(name));
  // A node that restarts again and again must not read each time.
  may_read_ = may_read_ || has_passed(file_audit_interval_ms, begun_ms_);
  if (!may_read_)
    return {};
  const auto damaged
    = reader_.run(archive_, *span_, x.settings, [this] { return step(); });
  if (std::exchange(state_.reads_all, reader_.reads_all())
      && !reader_.reads_all())
    storage::log().info(
      "[offsite-verified] the node has read the whole off-site copy "
      "back");
  TRY(damaged);
  if (damaged->empty())
    return {};
  has_changed_ = true;
  if (damaged->starts_with(history_root)) {
    state_.damage = "the object " + *damaged + " is damaged";
    state_.damaged.insert(*damaged);
    state_.needs_base = true;
  } else {
    files_.note_damaged(id_in(damaged->substr(damaged->rfind('/') + 1)));
    state_.lacks_files = true;
  }
  return {};
}

void chain_keeper::ask_for_base() {
  state_.needs_base = true;
  rejected_.clear();
  due_ms_ = 0;
}

void chain_keeper::ask_for_reading() {
  reader_.read_all();
  may_read_ = state_.reads_all = true;
  audited_ms_ = due_ms_ = 0;
}

} // namespace jindou::storage::offsite
