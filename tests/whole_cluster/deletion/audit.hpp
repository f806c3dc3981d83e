#pragma once

#include "tests/whole_cluster/deletion/calls.hpp"
#include "tests/whole_cluster/deletion/surroundings.hpp"

#include <map>
#include <set>
#include <string>

namespace jindou::whole::deletion {

/// Compares the nodes and the bucket with the model. The README lists the
/// rules.
class audit {
public:
  /// The first finding for each label.
  using findings = std::map<std::string, std::string>;

  audit(timeline& time, const surroundings& around, const model& book)
      : time_(time), around_(around), book_(book) {
    // nop
  }

  /// Checks that no message is missing in a random chat. It does not wait for
  /// the node, and ignores its errors.
  void sample(member& at);

  void on_deletion(const std::string& key);

  /// Checks that the files that were due at `due_at` are gone.
  void inspect_bucket(nanos due_at);

  /// Checks all rules on a node. It runs the timeline until the node responds.
  void inspect(member& at, nanos due_at);

  /// What must never be seen.
  findings violations;
  /// What an inspection has found, and what must not last.
  findings unfinished;

private:
  json ask(member& at, const std::string& path, const json& body);
  std::set<std::string> check_page(const room& of, const json& page,
                                   nanos asked);
  void check_messages(member& at, nanos due_at);
  void check_erased(member& at, const user& x, const json& rows);
  void check_member(const user& x, const json& rows,
                    const std::set<std::string>& denied);

  timeline& time_;
  const surroundings& around_;
  const model& book_;
};

} // namespace jindou::whole::deletion
