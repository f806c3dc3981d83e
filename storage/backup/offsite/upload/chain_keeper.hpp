#pragma once

#include "storage/backup/offsite/format/base_transfer.hpp"
#include "storage/backup/offsite/format/user_files.hpp"
#include "storage/backup/offsite/plan/old_histories.hpp"
#include "storage/backup/offsite/upload/copy_reader.hpp"
#include "storage/backup/offsite/upload/file_audit.hpp"
#include "storage/backup/offsite/upload/log_uploader.hpp"

#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <utility>
#include <vector>

namespace jindou::storage::offsite {

/// The erased text in an older history should be gone.
constexpr std::uint64_t history_age_max_ms = 16 * day_ms;

struct chain_identity {
  run_id run;
  std::uint64_t node = 0;
  std::uint64_t history = 0;
  std::uint64_t chain = 0;
};

/// What a round of maintenance needs to know of the node.
struct maintenance_facts {
  log_tip tip;
  /// The newest backup of the history.
  std::optional<local_base> newest;
  bool pauses_deletions = false;
  /// Where a user's file can be.
  std::vector<std::string> file_folders = {};
  /// The keys of the files that the lane of the log's files will upload.
  std::vector<std::string> files_waiting = {};
  /// It also has the files that arrived after the newest backup.
  std::optional<backup_log::history_folder> log_folder = {};
  /// The name of the last settings that the node has uploaded, or "".
  std::string settings = {};
  clock_trust clock = {};
  backup_log::restore_note restored = {};
};

/// What the last round has found.
struct maintenance_state {
  /// Whether the chain has a base, and whether its newest one is checked.
  bool has_base = false;
  bool is_checked = false;
  /// True if some base is checked. Only then has the copy the older files.
  bool has_files = false;
  bool has_second_writer = false;
  std::optional<oldest_history> oldest = {};
  /// Says why the chain cannot go on, or is empty.
  std::string loss = {};
  /// Says what else the round has found missing or damaged, or is empty.
  std::string damage = {};
  /// The damaged objects of the history that are not deleted yet.
  std::set<std::string> damaged = {};
  /// What the copy needs after a loss, or what the operator has asked for.
  bool needs_base = false;
  bool lacks_files = false;
  bool lacks_settings = false;
  bool reads_all = false;
  /// True if the round has done a part of its work, also if it has failed.
  bool has_progress = false;

  bool is_sound() const {
    return is_checked && loss.empty() && !needs_base && !lacks_files
           && !lacks_settings;
  }
};

/// Does the slow work of a chain: it uploads and checks bases, joins the parts
/// of the log, deletes what is too old, and repairs what is lost or damaged.
/// Each round lists the objects first.
class chain_keeper {
public:
  /// `damaged` is what the keeper of the previous chain has found.
  chain_keeper(archive in, chain_identity own, bool has_base,
               std::set<std::string> damaged = {})
      : archive_(std::move(in)),
        own_(std::move(own)),
        state_{.has_base = has_base, .damaged = std::move(damaged)} {
    // nop
  }

  const maintenance_state& state() const {
    return state_;
  }

  /// True if a round has something to do. It makes no request.
  bool is_due(const maintenance_facts& x) const;

  /// Blocks. After a failure of one task, it still tries the others.
  result<void> run_round(const maintenance_facts& x);

  /// The next rounds upload the newest backup, also if the copy has it already.
  void ask_for_base();

  /// The next rounds read the whole copy back.
  void ask_for_reading();

private:
  bool has_passed(std::uint64_t time_ms, std::uint64_t since_ms) const;
  result<void> step();
  result<void> survey(const maintenance_facts& x);
  void hide_damaged();
  void note_losses(const maintenance_facts& x);
  result<void> audit_files(const maintenance_facts& x);
  result<void> read_back(const maintenance_facts& x);
  bool finds_second_writer(std::uint64_t now_ms);
  bool wants_base(const maintenance_facts& x) const;
  result<void> upload_base(const maintenance_facts& x);
  result<void> begin_upload(const maintenance_facts& x);
  const stored_base* base_to_check(const maintenance_facts& x) const;
  result<void> check_base(const maintenance_facts& x);
  result<void> upload_files_of(const stored_base& base,
                               const maintenance_facts& x);
  result<void> delete_expired(const maintenance_facts& x);
  result<void> join_parts(const maintenance_facts& x);
  result<void> join(const object_refs& parts);
  bool may_delete(const maintenance_facts& x) const;

  archive archive_;
  chain_identity own_;
  maintenance_state state_;
  object_list objects_;
  std::vector<offsite_span> spans_;
  /// The span that ends at the tip, or null before the first base.
  const offsite_span* span_ = nullptr;
  /// The facts of the last listing.
  std::uint64_t listed_ms_ = 0;
  std::uint64_t listed_segment_ = 0;
  bool listed_in_pause_ = false;
  /// When the next round is due at the latest. Units: ms since 1970.
  std::uint64_t due_ms_ = 0;
  /// True if the round has changed the objects.
  bool has_changed_ = false;
  std::optional<base_upload> upload_;
  /// The path of the last local backup that could not be read.
  std::string rejected_;
  /// The first object of the last deletion.
  std::string deleted_;
  std::uint64_t checking_ = 0;
  base_download check_;
  /// When the round has made its first step.
  std::uint64_t first_step_ms_ = 0;
  /// The bases that the next listing must have.
  std::set<std::uint64_t> known_bases_;
  std::uint64_t begun_ms_ = archive_.now_ms();
  std::uint64_t audited_ms_ = begun_ms_;
  bool may_read_ = false;
  file_audit files_;
  copy_reader reader_;
};

} // namespace jindou::storage::offsite
