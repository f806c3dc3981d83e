#pragma once

// Orders are made where their requests are read.
#include "actors/http/api/requests.hpp"
