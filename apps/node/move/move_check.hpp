#pragma once

#include "actors/basics/control_state/move_state.hpp"
#include "apps/node/move/v2_files.hpp"

#include <string>

/// Keeps a node beside the data of WuKongIM v2 from serving clients before that
/// data has been moved into its store. It also applies the check of v3's data.
namespace jindou::app {

/// What a start finds in a data directory beside the data of v2.
struct move_facts {
  /// The `note` of a store that a release without this check has used there.
  static constexpr std::string_view used_by_release = "used by a release";

  v2_files v2;
  /// The option `node.receive-move`.
  bool receives = false;
  /// True if the store has a user or a channel.
  bool has_data = false;
  /// True if the store has the format of release 0.2.0 or an earlier one.
  bool has_released_format = false;
  actors::move_mark mark = {};
  /// The content of the file `beside-v2`, which an earlier start has left. It
  /// is `used_by_release`, or `v2_files::last_start` of a complete move.
  std::string note = {};
};

/// The result of the check. Only the first three allow the start.
enum class move_verdict : std::uint8_t {
  receives,
  moved,
  /// The store was in use there before this check existed.
  used_by_release,
  needs_subfolder,
  not_moved,
  unfinished,
  v2_started_again,
};

/// Decides whether a node may start beside the data of v2.
move_verdict judge_move(const move_facts& x);

/// The check of one start. `--check-config` uses it too.
class move_check {
public:
  /// Looks at the folders, and reads the store if the data of v2 is near. It
  /// creates and changes nothing.
  explicit move_check(const configs::options& x);

  /// Why the node must not start, with the steps to take. It is empty if the
  /// node may start.
  const std::string& rejection() const {
    return rejection_;
  }

  /// What the operator must know about an allowed start, or "".
  const std::string& warning() const {
    return warning_.empty() ? v3_warning_ : warning_;
  }

  /// Logs the warning, and writes the file `beside-v2` for later starts. Call
  /// it before the store is opened, which can raise its format.
  void accept() const;

private:
  void conclude(const move_facts& x);

  std::string dir_;
  std::string rejection_;
  std::string warning_;
  std::string v3_warning_;
  /// The new content of the file, or "" if it stays as it is.
  std::string note_;
};

/// Returns why `--restore-from` must not create a store in `node.data-dir`, or
/// "" if it may. The next start checks the restored store.
std::string restore_rejection(const configs::options& x);

} // namespace jindou::app
