#pragma once

#include "apps/node/start/banner/banner.hpp"
#include "apps/node/start/temporary_folder.hpp"
#include "configs/src/defaults/throw_away.hpp"

#include <optional>
#include <string>
#include <sys/types.h>

namespace jindou::app {

/// What `--throw-away` takes from the operating system: a port, a data
/// directory that ends with the node, and the parent process.
class throw_away_node {
public:
  /// It only notes the parent, so any node can have this object.
  throw_away_node();
  throw_away_node(const throw_away_node&) = delete;
  throw_away_node& operator=(const throw_away_node&) = delete;

  /// Returns when the data directory is gone.
  ~throw_away_node();

  /// Chooses the place at its first call. The port is 0 if none is free.
  const configs::throw_away_place& place();

  /// Creates the data directory. See `temporary_folder::create`.
  result<void, std::string> create(const std::string& data_dir);

  /// True if the parent process has ended. The end of the thread that has
  /// started this process does not count, unlike with `PR_SET_PDEATHSIG`.
  bool is_orphan() const;

private:
  pid_t parent_;
  std::optional<configs::throw_away_place> place_;
  /// It is bound but does not listen. So the node can use its port, and the
  /// system gives that port to no other program.
  int port_holder_ = -1;
  temporary_folder folder_;
};

/// Prints the line of JSON with the addresses and secrets of a started node. It
/// ends the process if nobody reads that, because the parent can have ended
/// before this process noted it.
void print_throw_away(const option_values& chosen, const banner_facts& x);

} // namespace jindou::app
