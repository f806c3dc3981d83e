#pragma once

#include "actors/basics/recording/admin_action.hpp"
#include "actors/inspection/history/action_list.hpp"

#include <cstdint>
#include <functional>
#include <mutex>
#include <string>
#include <vector>

namespace jindou::actors {

/// The list of admin actions, and its file `admin-actions`. The file is not
/// part of the store, because operators also act while the store takes no
/// writes. The list is outside of the service that saves it, so it also takes
/// and shows actions while that service is down.
class action_file final : public admin_actions {
public:
  /// Loads the file of a data directory, which this process must have locked.
  /// Errors: they are logged, and the list keeps working in memory.
  explicit action_file(const std::string& folder);

  /// It is called when a saved list changes. Set it before the first change.
  std::function<void()> on_unsaved = [] {};

  void add(const admin_action& x) override;
  std::vector<listed_action> list() const override;
  bool erase_user(const std::string& key) override;

  /// Call it after the service has stopped.
  void close() override {
    save();
  }

  std::uint64_t unsaved_changes() const;

  /// Replaces the file if the list has changed, and waits for the disk. Returns
  /// 0 or an `errno`. Only one thread at a time may call it.
  int save();

private:
  void note_change();
  int write(const std::string& text);

  std::string path_;
  mutable std::mutex mutex_;
  inspection::action_list list_;
  /// The contents of the file and of its draft. Only `save` changes them.
  inspection::action_list saved_, attempted_;
  /// These count the changes of `list_`, and those that are in the file.
  std::uint64_t version_ = 0, saved_version_ = 0;
  /// True while the file has corrupt lines, which can name any user.
  bool corrupt_ = false;
  bool failing_ = false;
};

} // namespace jindou::actors
