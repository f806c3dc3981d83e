#include "actors/services/admin_actions/action_saver.hpp"

#include <chrono>
#include <system_error>
#include <utility>

namespace jindou::actors {

namespace {

/// The pause after each attempt to save. A series of actions shares one write.
constexpr std::chrono::milliseconds action_save_pause{250};

class action_saver final : public service {
public:
  action_saver(service_context& context, std::shared_ptr<action_file> file)
      : context_(context), file_(std::move(file)) {
    // nop
  }

  waiting<void> run() override {
    for (;;) {
      while (file_->unsaved_changes() > 0) {
        const auto code = co_await save();
        if (code == 0)
          context_.note_success();
        else
          context_.note_error(std::generic_category().message(code));
        context_.set_backlog(file_->unsaved_changes());
        co_await context_.sleep_for(action_save_pause);
      }
      co_await context_.wait_for_work();
    }
  }

  void wake() {
    context_.wake();
  }

private:
  waiting<int> save() {
    return context_.run_blocking(
      [file = file_](const std::stop_token&) { return file->save(); });
  }

  service_context& context_;
  std::shared_ptr<action_file> file_;
};

} // namespace

std::shared_ptr<action_file> add_action_saver(service_host& to,
                                              std::string data_dir) {
  auto res = std::make_shared<action_file>(std::move(data_dir));
  res->on_unsaved
    = [saver = to.add<action_saver>(service_id::admin_actions, res)] {
        saver.tell([](action_saver& x) { x.wake(); });
      };
  return res;
}

} // namespace jindou::actors
