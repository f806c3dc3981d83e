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

class user_threads final : public user_tasks {
public:
  user_threads(user_task_options options, storage::connection for_erasure)
      : options_(std::move(options)),
        eraser_(options_, std::move(for_erasure)) {
    // nop
  }

  std::vector<node_id> members() const override {
    return options_.members();
  }

  std::size_t running_erasures() const override {
    return eraser_.running();
  }

private:
  user_task_options options_;
  user_eraser eraser_;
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
  return std::unique_ptr<user_tasks>{std::make_unique<user_threads>(
    std::move(options), *std::move(for_erasure))};
}

} // namespace jindou::app
