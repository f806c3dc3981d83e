#pragma once

#include "apps/move/report.hpp"
#include "apps/move/v2/old_state.hpp"

#include <filesystem>
#include <map>
#include <mutex>
#include <string>

namespace jindou::moving {

/// The files that one run leaves for the next run and for the operator. They
/// contain tokens and payloads, so only their owner can read them. The folder
/// is created when the first file is written.
class work_folder {
public:
  /// With `may_skip`, an item that jindou cannot store is a note. Otherwise it
  /// is a fault.
  work_folder(std::filesystem::path path, bool may_skip, report& log);

  /// Returns what the last run has read from v2, or an empty state.
  old_state load_state() const;
  void save_state(const old_state& x) const;
  void remove_state() const;

  /// Saves an item that jindou cannot store, unless an earlier run has saved
  /// it. Returns false and reports a fault if that fails. It is thread-safe.
  bool save(const std::string& name, const std::string& why, const json& item);

  /// Saves the item and names it in the report. Returns true if the run may
  /// continue without it. It is thread-safe.
  bool skip(const std::string& name, const std::string& why, const json& item);

  /// Names the messages that earlier runs have skipped. This run has not read
  /// them again, but jindou still lacks them.
  void note_earlier_skips() const;

  /// Saves the whole report if it is too long to be printed.
  void save_long_report() const;

private:
  /// An item in the file of skipped items.
  struct saved_item {
    std::string why;
    bool in_this_run = false;
  };

  std::string where_saved() const;

  std::filesystem::path path_;
  bool may_skip_;
  report& log_;
  std::mutex mx_;
  std::map<std::string, saved_item> saved_;
};

} // namespace jindou::moving
