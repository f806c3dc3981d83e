#include "apps/node/users/user_tasks.hpp"

#include "apps/node/users/user_eraser.hpp"
#include "apps/node/wiring/node_core.hpp"
#include "storage/users/user_records.hpp"

#include <boost/asio/post.hpp>
#include <boost/asio/thread_pool.hpp>

#include <atomic>
#include <chrono>
#include <optional>
#include <stop_token>
#include <thread>
#include <utility>

namespace jindou::app {

namespace {

constexpr std::size_t waiting_exports_max = 16;

/// A page ends this long after its request, well before the request's deadline.
constexpr std::chrono::milliseconds export_page_time{1'500};

class user_threads final : public user_tasks {
public:
  user_threads(user_task_options options, storage::connection for_erasure,
               storage::connection for_export)
      : options_(std::move(options)),
        eraser_(options_, std::move(for_erasure)),
        exported_(std::move(for_export)) {
    // nop
  }

  void export_user(export_request x) override {
    if (waiting_ >= waiting_exports_max)
      return x.answer->answer(errc::busy);
    ++waiting_;
    const auto end = clock::now() + export_page_time;
    boost::asio::post(exports_, [this, end, what = std::move(x)] {
      auto page = read_page(what, end);
      --waiting_;
      what.answer->answer(std::move(page));
    });
  }

  std::vector<node_id> members() const override {
    return options_.members();
  }

  std::size_t running_erasures() const override {
    return eraser_.running();
  }

private:
  using clock = std::chrono::steady_clock;

  /// Reads from the part at the cursor. It takes at least one step, so that
  /// every page makes progress.
  result<void> read_part(const std::string& uid, storage::user_records& to,
                         clock::time_point end) {
    const auto part = to.cursor().part;
    const auto call = export_loop_.call();
    const auto group = part != 0 ? part : call.group_of(data_owner::user(uid));
    if (auto saved = export_loop_.run(save_applied(call, exported_, group));
        !saved)
      return saved;
    storage::user_scan scan{exported_, group, uid, true};
    do {
      if (!to.step(scan))
        return errc::unavailable;
    } while (to.cursor().part == part && !to.full() && clock::now() < end);
    return {};
  }

  result<export_page> read_page(const export_request& x,
                                clock::time_point end) {
    const auto now = static_cast<std::uint64_t>(options_.node.expiry_ms());
    storage::user_records page{x.from, x.records_max,
                               options_.config->retention.expire_on ? now : 0};
    // The user's conversations name the commands to the user in all groups. An
    // earlier page can have come from another node.
    if (page.cursor().part != 0) {
      const auto call = export_loop_.call();
      const auto own = call.group_of(data_owner::user(x.uid));
      if (auto saved = export_loop_.run(save_applied(call, exported_, own));
          !saved)
        return saved.error();
    }
    while (page.cursor().part <= options_.groups()) {
      if (auto done = read_part(x.uid, page, end); !done)
        return done.error();
      if (page.full() || clock::now() >= end)
        break;
    }
    export_page res{page.take(), std::nullopt};
    if (page.cursor().part <= options_.groups())
      res.next = page.cursor();
    return res;
  }

  user_task_options options_;
  user_eraser eraser_;
  storage::scanned_store exported_;
  actors::call_loop export_loop_{options_.node};
  std::atomic<std::size_t> waiting_{0};
  // The threads come last, so that they end first.
  boost::asio::thread_pool exports_{1};
  std::jthread erasing_{
    [this](const std::stop_token& stop) { eraser_.run(stop); }};
};

} // namespace

storage::result<std::unique_ptr<user_tasks>>
user_tasks::start(user_task_options options) {
  const storage::connection_options store{.path = options.config->node.data_dir
                                                  + "/store.db",
                                          .read_only = true,
                                          .cache_kib = 2'048};
  auto for_erasure = storage::connection::open(store);
  if (!for_erasure)
    return for_erasure.error();
  auto for_export = storage::connection::open(store);
  if (!for_export)
    return for_export.error();
  return std::unique_ptr<user_tasks>{std::make_unique<user_threads>(
    std::move(options), *std::move(for_erasure), *std::move(for_export))};
}

} // namespace jindou::app
