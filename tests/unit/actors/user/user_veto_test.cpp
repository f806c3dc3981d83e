#include "actors/steady_ms.hpp"
#include "tests/support/edit_options.hpp"
#include "tests/unit/actors/user/user_fixture.hpp"

namespace jindou::test {

class user_veto_test : public user_fixture {
protected:
  user_veto_test() {
    edit(services->config)->auth.disable_encryption = true;
    services->veto = [this](auto& questions, auto answer) {
      for (auto& x : questions)
        asked += x.item->payload;
      open.push_back(std::move(answer));
    };
    services->build_chains();
    know("u", "t");
    line = log_in("u", "t");
  }

  void judge(result<std::vector<errc>> verdicts) {
    open.back()->answer(std::move(verdicts));
    settle();
  }

  /// Returns the reason code of each SENDACK, by client sequence number.
  std::map<std::uint32_t, int> reasons() const {
    std::map<std::uint32_t, int> res;
    for (auto& x : line->all<wire::sendack_frame>())
      res[x.client_seq] = x.reason;
    return res;
  }

  std::shared_ptr<recording_session> line;
  std::string asked;
  std::vector<reply_ptr<std::vector<errc>>> open;
};

TEST_F(user_veto_test, keeps_sends_in_order_while_the_back_end_decides) {
  deliver("u", line,
          {plain_send("a", "1", 1), plain_send(std::string(2'000, 'a'), "2", 2),
           plain_send("a", "3", 3)});
  settle();
  deliver("u", line, {plain_send("a", "4", 4)});
  settle();
  EXPECT_EQ(asked, "13") << "a rejected SEND is not sent to the back end";
  EXPECT_TRUE(submitted_to.empty());
  judge(std::vector{errc::none, errc::vetoed});
  EXPECT_EQ(asked, "134");
  judge(errc::lost);
  EXPECT_EQ(reasons(),
            (decltype(reasons()){{1, 1}, {2, 15}, {3, 11}, {4, 15}}));
  EXPECT_EQ(submitted_to.size(), 1U);
}

TEST_F(user_veto_test, rejects_a_send_that_has_waited_too_long) {
  auto late = std::make_shared<user_delivery>(
    user_batch{"u", line, {}, {plain_send("a", "1", 1)}}, 1,
    [](user_batch&, errc) {});
  users->deliver("u", late);
  late->came_at(steady_ns() - 6'000'000'000);
  settle();
  EXPECT_EQ(asked, "");
  EXPECT_EQ(reasons()[1], 15);
}

} // namespace jindou::test
