#pragma once

#include "actors/services/supervision/service.hpp"
#include "messages/chat/users/user_export.hpp"
#include "messages/options.hpp"
#include "storage/chat/users/scans/user_records.hpp"
#include "storage/chat/users/scans/user_scan.hpp"

#include <chrono>
#include <deque>
#include <memory>
#include <string>

namespace jindou::app {

/// Reads the pages of `/user/export`, one at a time.
class user_exporter final : public actors::service {
public:
  /// `store` is a read-only connection that nothing else uses.
  user_exporter(actors::service_context& context, shared_options config,
                std::shared_ptr<storage::scanned_store> store);

  /// Errors: `errc::busy` if too many requests are waiting.
  void add(export_request x);

  actors::waiting<void> run() override;

private:
  using clock = std::chrono::steady_clock;

  struct waiting_page {
    export_request request;
    clock::time_point end;
  };

  actors::waiting<result<export_page>> read_page(const waiting_page& x);
  actors::waiting<result<void>> read_part(const waiting_page& x,
                                          storage::user_records& to);
  group_id home_of(const waiting_page& x) const;

  actors::service_context& context_;
  shared_options config_;
  std::shared_ptr<storage::scanned_store> store_;
  /// The first one is being read.
  std::deque<waiting_page> pages_;
};

} // namespace jindou::app
