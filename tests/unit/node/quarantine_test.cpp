#include "actors/pools/channel/channel_directory.hpp"
#include "actors/pools/channel/intake/distribution.hpp"
#include "actors/pools/user/user_directory.hpp"
#include "actors/sessions/session_table.hpp"
#include "apps/node/replicas/local_replicas.hpp"
#include "configs/src/node_config.hpp"
#include "messages/basics/type_ids.hpp"
#include "storage/sqlite/sqlite.hpp"
#include "tests/unit/node/whole_node.hpp"

#include <stdexcept>

namespace jindou::app {

namespace {

using namespace actors;

template <class Event>
step fail(Event&) {
  throw std::runtime_error{"poison"};
}

/// A chain of one handler, which throws.
template <class Event>
auto failing(event_type event, metrics& stats) {
  auto res = std::make_shared<handler_chain<Event>>(event, stats);
  res->add("fail", &fail<Event>);
  return res;
}

/// A row of the table, as an operator finds it.
struct kept_row {
  std::string actor, reason, body;
};

/// Users and channels whose SENDs all fail, above the store of a node.
class quarantine_test : public testing::Test {
protected:
  quarantine_test() : config_(options_) {
    config_.add_message_types<caf::id_block::jindou_messages>();
    config_.add_error_category(caf::atom("jindou"), render_errc);
    system_.emplace(config_);
    auto opened
      = local_replicas::open(*system_, shared_options{options_}, stats_, {});
    EXPECT_TRUE(opened);
    replicas_ = *std::move(opened);
    services_->slots = replicas_->slots();
    services_->stats = stats_;
    services_->ids = std::make_shared<id_generator>(1, 0);
    services_->sessions = std::make_shared<session_table>();
    services_->now_ms = [] { return std::int64_t{1}; };
    services_->steady_ms = services_->now_ms;
    services_->config.replace(options_);
    services_->forget = [](std::string_view, const lease*) {};
    services_->quarantine = replicas_->quarantine();
    services_->build_chains();
    services_->on_send = failing<sending>(event_type::on_send, *stats_);
    users_ = make_user_directory(*system_, 100, stats_,
                                 [this] { return services_; });
    auto of_channels = std::make_shared<channel_services>();
    of_channels->slots = services_->slots;
    of_channels->stats = stats_;
    of_channels->ids = services_->ids;
    of_channels->now_ms = of_channels->steady_ms = services_->now_ms;
    of_channels->forget = services_->forget;
    of_channels->quarantine = replicas_->quarantine();
    of_channels->build_chains();
    of_channels->distribute
      = failing<distribution>(event_type::distribute, *stats_);
    channels_ = make_channel_directory(*system_, 100, stats_,
                                       [of_channels] { return of_channels; });
  }

  /// Hands an event to the user and waits until it is answered.
  void deliver(const session_ptr& from, user_event event) {
    std::promise<errc> answered;
    users_->deliver("ann",
                    std::make_shared<user_delivery>(
                      user_batch{"ann", from, {}, {std::move(event)}}, 1,
                      [&](user_batch&, errc e) { answered.set_value(e); }));
    answered.get_future().wait();
  }

  /// Hands a SEND to its channel and waits for the verdict on it.
  errc submit(const channel_key& to, const submit_item& item) {
    submit_batch batch;
    batch.channel = to;
    batch.channel_id = to.id;
    batch.from_uid = "ann";
    batch.items = {item};
    std::promise<errc> answered;
    auto done = [&](channel_batch& x, errc) {
      answered.set_value(std::get<submit_batch>(x).items.front().verdict);
    };
    channels_->deliver(directory_key(to),
                       std::make_shared<channel_delivery>(
                         channel_batch{std::move(batch)}, 1, done));
    return answered.get_future().get();
  }

  /// Everything down to the store ends in order.
  void end() {
    for (auto& x : users_->close())
      caf::anon_send_exit(x.handle, caf::exit_reason::user_shutdown);
    for (auto& x : channels_->close())
      caf::anon_send_exit(x.handle, caf::exit_reason::user_shutdown);
    replicas_->stop(*system_);
    channels_ = nullptr;
    services_ = nullptr;
    replicas_ = nullptr;
    system_.reset();
  }

  /// What the table of the store that has ended keeps: one row.
  kept_row kept() {
    auto db = storage::connection::open({.path = folder_ / "store.db"});
    EXPECT_TRUE(db);
    storage::statement query{*db, "SELECT actor, reason, body FROM quarantine"};
    auto more = query.step();
    if (!more || !*more)
      return {};
    return {std::string{query.text(0)}, std::string{query.text(1)},
            std::string{as_text(query.blob(2))}};
  }

  test::temp_folder folder_;
  configs::options options_ = test::whole_node::small(folder_.path());
  configs::node_config config_;
  metrics_ptr stats_ = std::make_shared<metrics>();
  std::optional<caf::actor_system> system_;
  std::unique_ptr<local_replicas> replicas_;
  std::shared_ptr<user_services> services_ = std::make_shared<user_services>();
  std::shared_ptr<user_directory> users_;
  std::shared_ptr<channel_directory> channels_;
};

} // namespace

TEST_F(quarantine_test, keeps_what_a_user_failed_on_twice_with_its_bytes) {
  test::counting_io io;
  auto ann = std::make_shared<test::recording_session>(1, io);
  wire::connect_frame login;
  login.version = wire::latest_version;
  login.uid = "ann";
  deliver(ann, connect_request{login, false});
  wire::send_frame frame;
  frame.client_seq = 7;
  frame.client_msg_no = "n7";
  frame.channel_id = "bob";
  frame.channel_type = channel_type::person;
  frame.payload = std::string_view{"\0a\xff", 3};
  deliver(ann, frame);
  end();
  auto acks = ann->all<wire::sendack_frame>();
  ASSERT_EQ(acks.size(), 1U);
  EXPECT_EQ(acks[0].reason, 15);
  auto row = kept();
  EXPECT_EQ(row.actor, "user ann");
  EXPECT_EQ(row.reason, "poison");
  byte_vector sent;
  ASSERT_EQ(wire::encode(frame, wire::latest_version, sent), errc::none);
  EXPECT_EQ(row.body, as_text(sent));
}

TEST_F(quarantine_test, keeps_what_a_channel_failed_on_twice_with_its_bytes) {
  submit_item item;
  item.client_msg_no = "n9";
  item.payload = std::string_view{"\0b\xfe", 3};
  EXPECT_EQ(submit({channel_type::group, "g"}, item), errc::quarantined);
  end();
  auto row = kept();
  EXPECT_EQ(row.actor, "channel 2:g");
  EXPECT_EQ(row.reason, "poison");
  EXPECT_NE(row.body.find("n9"), std::string::npos);
  EXPECT_NE(row.body.find(item.payload), std::string::npos);
}

} // namespace jindou::app
