#pragma once

#include "actors/basics/http_client/transfer.hpp"
#include "actors/basics/net/event_loop.hpp"

namespace jindou::actors::outbound {

/// Runs libcurl transfers concurrently on the thread of an event loop, with the
/// multi interface. The cost of an event does not depend on the number of
/// transfers, so slow webhooks do not delay `msg.veto`.
class transfer_runner {
public:
  using finish_fun = std::function<void(CURLcode)>;

  /// The loop must be stopped before the runner is destroyed.
  explicit transfer_runner(const event_loop& loop);
  transfer_runner(const transfer_runner&) = delete;
  ~transfer_runner();

  /// Makes transfers wait while their connection cache has `count` connections
  /// to their host. Each carries at most `streams` transfers, or fewer if the
  /// server says so.
  void limit_host_connections(long count, long streams);

  /// Starts a transfer, or returns false. When the transfer ends, the runner
  /// calls `done`, which must call `remove`.
  bool add(const transfer& x, finish_fun done);

  /// Removes a finished transfer or cancels a running one.
  void remove(const transfer& x);

  /// Handles the timers of libcurl. Returns the number of milliseconds after
  /// which it must be called again, which is 0 if it has done any work.
  std::int64_t step(std::int64_t now_ms);

private:
  struct parts;

  void await_sockets();
  void advance(curl_socket_t socket);
  void report_finished();
  std::int64_t advance_connecting(std::int64_t now_ms);

  std::unique_ptr<parts> parts_;
};

} // namespace jindou::actors::outbound
