#include "tests/support/fake_memory.hpp"
#include "tests/unit/actors/http/http_fixture.hpp"

#include <string>

namespace jindou::actors::http::test {

namespace {

class http_memory_test : public http_fixture {
protected:
  http_memory_test() {
    options.memory = memory.gate();
  }

  jindou::test::fake_memory memory;
};

} // namespace

TEST_F(http_memory_test, rejects_calls_but_not_probes_while_memory_is_low) {
  memory.use(jindou::test::fake_memory::high_mib);
  auto got = post("/route/batch", R"(["a"])");
  EXPECT_EQ(got.status, 503U);
  EXPECT_NE(got.body.find("low on memory"), std::string::npos);
  EXPECT_EQ(get("/healthz").status, 200U);
  memory.use(0);
  EXPECT_EQ(post("/route/batch", R"(["a"])").status, 200U);
}

TEST_F(http_memory_test, stops_reading_a_body_when_memory_becomes_low) {
  raw_client client{api()};
  client.write("POST /route/batch HTTP/1.1\r\nHost: x\r\ntoken: secret\r\n"
               "Expect: 100-continue\r\nContent-Length: 1000000\r\n\r\n");
  ASSERT_EQ(client.read_head().status, 100U);
  memory.use(jindou::test::fake_memory::high_mib);
  client.write("[");
  EXPECT_EQ(client.read().status, 503U);
}

} // namespace jindou::actors::http::test
