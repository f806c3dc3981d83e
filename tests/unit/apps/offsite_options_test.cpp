#include "apps/node/backup/offsite/offsite_options.hpp"

#include <gtest/gtest.h>

#include <utility>

namespace jindou::app::offsite {

TEST(offsite_options_test, finds_the_region_in_a_host) {
  for (const auto& [host, region] :
       {std::pair{"s3.eu-west-1.amazonaws.com", "eu-west-1"},
        {"my.chat.s3.dualstack.us-east-2.amazonaws.com", "us-east-2"},
        {"chat.s3-us-west-2.amazonaws.com", "us-west-2"},
        {"s3.us-west-004.backblazeb2.com", "us-west-004"},
        {"chat-1.cos.ap-beijing.myqcloud.com", "ap-beijing"},
        {"s3.cn-north-1.amazonaws.com.cn", "cn-north-1"},
        {"chat.s3.gra.io.cloud.ovh.net", "gra"},
        {"1a2b.eu.r2.cloudflarestorage.com", "auto"},
        {"chat.s3.amazonaws.com", ""},
        {"s3.example.org", ""},
        {"s3.example.co.uk", ""},
        {"127.0.0.1:9000", ""}})
    EXPECT_EQ(region_in_host(host), region) << host;
}

} // namespace jindou::app::offsite
