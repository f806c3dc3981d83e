#pragma once

#include "apps/move/file/merge/import_ledger.hpp"
#include "apps/move/worker.hpp"

#include <deque>
#include <functional>
#include <future>
#include <span>
#include <string>
#include <vector>

namespace jindou::moving {

struct node_request {
  std::string path;
  std::string body;
  std::vector<write_effect> effects = {};
  /// True if nothing depends on it, so that the run can go on without it.
  bool may_fail = false;
};

using node_requests = std::vector<node_request>;

/// Users who enter or leave a list. Each uid has its effect.
struct uid_changes {
  std::vector<std::string> uids;
  std::vector<write_effect> effects;

  void add(const std::string& uid, const write_effect& effect);
  void add_requests(node_requests& to, const char* path,
                    const channel_key& channel, const char* name) const;
};

/// Sends the requests of an import on `--connections` threads, and gives their
/// effects to the ledger. With `--check`, it acts as an empty node that takes
/// everything.
class node_link {
public:
  node_link(const move_options& options, import_ledger& ledger, report& log);

  bool is_real() const {
    return !clients_.empty();
  }

  /// Returns the response to a read. An error stops the run, and gives null.
  json ask(const std::string& path, const json& body);

  /// Sends these requests one after the other, beside those of other calls.
  /// `about` names the user or the chat in an error.
  void send(const std::string& about, node_requests all);

  /// Waits until all earlier requests have their responses.
  void wait();

  /// Waits, and then runs `job` for each index below `count` on all threads.
  void in_parallel(std::size_t count,
                   const std::function<void(api_client&, std::size_t)>& job);

private:
  struct running_job {
    std::string about;
    node_requests requests;
    /// One for each request that was sent, and empty if it has succeeded.
    std::future<std::vector<std::string>> errors = {};
  };

  void finish_oldest();
  void note_outcome(const std::string& about, const node_request& x,
                    const std::string& error);

  import_ledger& ledger_;
  report& log_;
  /// The first is for `ask`.
  std::deque<api_client> clients_;
  std::deque<running_job> running_;
  std::size_t sent_ = 0;
};

} // namespace jindou::moving
