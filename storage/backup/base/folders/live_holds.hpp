#pragma once

#include "messages/chat/files/hold_merge.hpp"
#include "messages/log/state/duplicate_window.hpp"
#include "storage/backup/base/folders/awaited_uploads.hpp"
#include "storage/error.hpp"

#include <memory>
#include <optional>
#include <string>

namespace jindou::storage {

class offline_store;

/// Says which files have a live hold.
class live_holds {
public:
  using found_file = result<std::optional<held_file>>;

  virtual ~live_holds() = default;

  /// Returns the first file after `key`. Ascending keys are the fastest.
  virtual found_file after(const std::string& key) = 0;

  virtual found_file find(const std::string& key) = 0;

  /// Makes `find` see what a running node has changed since the last call.
  virtual void refresh() = 0;
};

/// Reads the holds of a backup or a data directory. It opens the store at the
/// first need.
/// Errors: those of `offline_store`. A corrupt group is one too.
class stored_holds final : public live_holds {
public:
  /// No file counts as used whose upload the data directory `notes_dir` awaits.
  explicit stored_holds(std::string dir, duplicate_window window = {},
                        std::string notes_dir = {});
  ~stored_holds() override;

  found_file after(const std::string& key) override;
  found_file find(const std::string& key) override;
  void refresh() override;

private:
  result<void> open();
  result<hold_merge> merge_of(const std::string& prefix);
  found_file next_live(hold_merge& from);

  std::string dir_;
  duplicate_window window_;
  std::string notes_dir_;
  awaited_uploads awaited_;
  std::unique_ptr<offline_store> store_;
  std::optional<hold_merge> walk_;
  /// The last key that `walk_` has returned.
  std::string passed_;
};

} // namespace jindou::storage
